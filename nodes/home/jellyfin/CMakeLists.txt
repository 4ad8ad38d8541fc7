# jellyfin: the part of Jellyfin's API that players use.
hearth_layer(node_jellyfin FOLDER nodes/home/jellyfin
  SOURCES app_store.cpp call.cpp device_profile.cpp item_dto.cpp item_query.cpp library_routes.cpp
    media_routes.cpp parameters.cpp playlist_routes.cpp progress_routes.cpp service.cpp
    item_filter.cpp settings_routes.cpp source_dto.cpp system_routes.cpp
  HEADERS device_profile.hpp parameters.hpp service.hpp
  INTERNAL app_store.hpp call.hpp item_dto.hpp item_query.hpp routes.hpp source_dto.hpp
    item_filter.hpp
  PUBLIC hearth::node_http hearth::node_media hearth::input_bounds nlohmann_json::nlohmann_json
  PRIVATE hearth::node_api hearth::node_support fmt::fmt)
