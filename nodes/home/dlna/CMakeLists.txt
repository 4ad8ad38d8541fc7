# dlna: a DLNA media server over any MediaSource.
hearth_find_modules(DLNA_LIBRARIES
  gssdp-1.6 gupnp-av-1.0 libsoup-3.0 libxml-2.0)

set(embedded ConnectionManager.xml ContentDirectory.xml MediaReceiverRegistrar.xml
  icon-48.jpg icon-48.png icon-120.jpg icon-120.png profiles.toml)
list(TRANSFORM embedded PREPEND "${CMAKE_CURRENT_SOURCE_DIR}/data/")

hearth_layer(node_dlna FOLDER nodes/home/dlna
  SOURCES
    event_delivery.cpp glib_thread.cpp lan_interface.cpp profile_file.cpp ssdp_announcer.cpp
    wire_text.cpp
    device_profile.cpp didl_writer.cpp resource.cpp services.cpp soap.cpp url_signer.cpp
    home_list.cpp object_tree.cpp page_cache.cpp search_criteria.cpp sort_criteria.cpp
    tree_search.cpp
    content_directory.cpp m3u_lists.cpp media_server.cpp media_transfers.cpp service_control.cpp
    subscriptions.cpp tag_update.cpp
    lan_listeners.cpp library_access.cpp
    approved_networks.cpp household.cpp permanent_server.cpp profile_check.cpp
  HEADERS glib_thread.hpp lan_interface.hpp media_server.hpp
    approved_networks.hpp household.hpp permanent_server.hpp profile_check.hpp
  INTERNAL
    content_directory.hpp device_profile.hpp device_request.hpp didl_writer.hpp embedded_files.hpp
    event_delivery.hpp home_list.hpp lan_listeners.hpp library_access.hpp m3u_lists.hpp
    media_transfers.hpp object_tree.hpp page_cache.hpp profile_file.hpp resource.hpp
    search_criteria.hpp service_control.hpp services.hpp soap.hpp sort_criteria.hpp
    ssdp_announcer.hpp subscriptions.hpp tree_search.hpp url_signer.hpp
    tag_update.hpp wire_text.hpp
  PUBLIC hearth::node_http hearth::node_media
  PRIVATE hearth::input hearth::node_support fmt::fmt PkgConfig::DLNA_LIBRARIES
    hearth::input_bounds nlohmann_json::nlohmann_json)
hearth_embed(node_dlna dlna ${embedded})
