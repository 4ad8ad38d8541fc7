# renderer: a UPnP control point that plays a queue on a TV or a radio.
pkg_check_modules(GUPNP REQUIRED IMPORTED_TARGET gupnp-1.6)
hearth_layer(node_renderer FOLDER nodes/home/renderer
  SOURCES
    clock_text.cpp control_point.cpp discovery.cpp play_queue.cpp player.cpp progress_recorder.cpp
    remote_control.cpp renderer_routes.cpp renderer_service.cpp track_collector.cpp
  HEADERS
    clock_text.hpp control_point.hpp discovery.hpp play_queue.hpp player.hpp progress_recorder.hpp
    remote_control.hpp renderer_routes.hpp renderer_service.hpp track_collector.hpp
  PUBLIC hearth::node_dlna
  PRIVATE hearth::node_api fmt::fmt nlohmann_json::nlohmann_json PkgConfig::GUPNP)
