# gateway: a home's library for the programs of one person's machine, over HTTP.
set(embedded openapi.json page/account.js page/icon.svg page/index.html page/locked.html
  page/page.css page/page.js page/parts.js)
list(TRANSFORM embedded PREPEND "${CMAKE_CURRENT_SOURCE_DIR}/")
set(embedded_source "${CMAKE_CURRENT_BINARY_DIR}/embedded_files.cpp")
add_custom_command(OUTPUT "${embedded_source}"
  COMMAND "${CMAKE_COMMAND}" "-DOUT=${embedded_source}" "-DFILES=${embedded}"
    -P "${CMAKE_CURRENT_SOURCE_DIR}/embed_files.cmake"
  DEPENDS ${embedded} embed_files.cmake VERBATIM)

hearth_layer(node_gateway FOLDER nodes
  SOURCES
    gateway/access.cpp gateway/account_call.cpp gateway/account_json.cpp
    gateway/account_routes.cpp gateway/account_thread.cpp gateway/api.cpp
    gateway/capability.cpp gateway/data_connection.cpp gateway/gateway.cpp
    gateway/item_json.cpp gateway/leaving_routes.cpp gateway/library_client.cpp
    gateway/media_response.cpp gateway/media_routes.cpp gateway/page_arguments.cpp
    gateway/page_routes.cpp gateway/pairing_routes.cpp gateway/profile_routes.cpp
    gateway/share_routes.cpp gateway/stream_fetcher.cpp
    gateway/api_server.cpp gateway/session_source.cpp
  HEADERS
    gateway/access.hpp gateway/account_port.hpp gateway/account_routes.hpp
    gateway/account_thread.hpp gateway/api.hpp gateway/capability.hpp gateway/data_connection.hpp
    gateway/embedded_files.hpp gateway/gateway.hpp gateway/item_json.hpp
    gateway/library_client.hpp gateway/stream_fetcher.hpp
    gateway/api_server.hpp gateway/session_source.hpp
  INTERNAL
    gateway/account_call.hpp gateway/account_json.hpp gateway/media_response.hpp
    gateway/media_routes.hpp gateway/page_arguments.hpp gateway/page_routes.hpp
  PUBLIC hearth::node_media hearth::node_http hearth::node_socket
  PRIVATE hearth::account_text fmt::fmt nlohmann_json::nlohmann_json)
target_sources(hearth_node_gateway PRIVATE "${embedded_source}")
