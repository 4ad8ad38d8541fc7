# renderer: a UPnP control point that plays a queue on a TV or a radio.
hearth_find_modules(GUPNP gupnp-1.6)
hearth_layer(node_renderer FOLDER nodes/home/renderer
  SOURCES
    change_watch.cpp clock_text.cpp command_queue.cpp control_point.cpp discovery.cpp
    listener_source.cpp play_queue.cpp play_request.cpp playback_json.cpp player.cpp
    former_queues.cpp inspection.cpp order_guard.cpp player_tracks.cpp queue_routes.cpp
    progress_recorder.cpp remote_control.cpp renderer_routes.cpp renderer_service.cpp
    speaker_groups.cpp start_watch.cpp track_list.cpp track_server.cpp track_wishes.cpp
    subtitle_style.cpp
    upnp_faults.cpp volume_control.cpp
  HEADERS
    clock_text.hpp command_queue.hpp control_point.hpp discovery.hpp play_queue.hpp player.hpp
    progress_recorder.hpp remote_control.hpp renderer_routes.hpp renderer_service.hpp
    speaker_groups.hpp start_watch.hpp track_list.hpp track_server.hpp track_wishes.hpp
    subtitle_style.hpp
    change_watch.hpp listener_source.hpp play_request.hpp playback_json.hpp queue_routes.hpp
    former_queues.hpp inspection.hpp order_guard.hpp
    device.hpp player_errors.hpp upnp_faults.hpp volume_control.hpp
  PUBLIC hearth::node_dlna hearth::node_api
  PRIVATE fmt::fmt hearth::input_bounds nlohmann_json::nlohmann_json PkgConfig::GUPNP)
