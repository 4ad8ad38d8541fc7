# api: the JSON API, media URLs and the page, over any MediaSource.
set(embedded openapi.json page/account.js page/icon.svg page/index.html page/locked.html
  page/login.html page/login.js page/page.css page/page.js page/parts.js)
list(TRANSFORM embedded PREPEND "${CMAKE_CURRENT_SOURCE_DIR}/")
set(embedded_source "${CMAKE_CURRENT_BINARY_DIR}/embedded_files.cpp")
add_custom_command(OUTPUT "${embedded_source}"
  COMMAND "${CMAKE_COMMAND}" "-DOUT=${embedded_source}" "-DFILES=${embedded}"
    -P "${CMAKE_CURRENT_SOURCE_DIR}/embed_files.cmake"
  DEPENDS ${embedded} embed_files.cmake VERBATIM)

hearth_layer(node_api FOLDER nodes/api
  SOURCES
    access.cpp account_call.cpp account_json.cpp account_routes.cpp account_thread.cpp api.cpp
    api_server.cpp capability.cpp item_json.cpp leaving_routes.cpp
    media_routes.cpp page_arguments.cpp page_routes.cpp pairing_routes.cpp profile_routes.cpp
    share_routes.cpp
    json_body.cpp library_arguments.cpp personal_routes.cpp
    rendition_query.cpp
  HEADERS
    access.hpp account_port.hpp account_routes.hpp account_thread.hpp api.hpp api_server.hpp
    capability.hpp embedded_files.hpp item_json.hpp
    json_body.hpp library_arguments.hpp personal_routes.hpp
    rendition_query.hpp
  INTERNAL
    account_call.hpp account_json.hpp media_routes.hpp page_arguments.hpp
    page_routes.hpp
  PUBLIC hearth::node_http hearth::node_media hearth::node_support
  PRIVATE hearth::account_text fmt::fmt nlohmann_json::nlohmann_json)
target_sources(hearth_node_api PRIVATE "${embedded_source}")
