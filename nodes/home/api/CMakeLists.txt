# api: the JSON API, media URLs and the page, over any MediaSource.
add_subdirectory(page)

set(embedded openapi.json)
list(TRANSFORM embedded PREPEND "${CMAKE_CURRENT_SOURCE_DIR}/")

hearth_layer(node_api FOLDER nodes/home/api
  SOURCES
    account_call.cpp account_json.cpp account_routes.cpp account_thread.cpp api.cpp
    api_server.cpp item_json.cpp music_json.cpp leaving_routes.cpp
    film_json.cpp
    media_routes.cpp page_arguments.cpp page_routes.cpp pairing_routes.cpp profile_routes.cpp
    share_routes.cpp audience.cpp
    json_body.cpp library_arguments.cpp personal_routes.cpp
    rendition_query.cpp hls_routes.cpp playback_request.cpp playback_route.cpp
    grant_api.cpp grant_front.cpp grant_routes.cpp
    session_routes.cpp shared_routes.cpp avatar_routes.cpp
    typed_time.cpp
    history_route.cpp home_route.cpp
    path_route.cpp personal_file.cpp transfer_routes.cpp receiver_urls.cpp queue_route.cpp
    digest_route.cpp
  HEADERS
    account_port.hpp account_routes.hpp account_thread.hpp api.hpp api_server.hpp
    embedded_files.hpp item_json.hpp music_json.hpp film_json.hpp
    json_body.hpp json_room.hpp library_arguments.hpp personal_routes.hpp
    rendition_query.hpp grant_routes.hpp
    history_route.hpp
    path_route.hpp personal_file.hpp audience.hpp queue_route.hpp digest_route.hpp
    amended_exchange.hpp media_routes.hpp playback_request.hpp playback_route.hpp
  INTERNAL
    hls_routes.hpp home_route.hpp receiver_urls.hpp
    account_call.hpp account_json.hpp page_arguments.hpp
    page_routes.hpp transfer_routes.hpp
    grant_api.hpp grant_front.hpp session_routes.hpp shared_routes.hpp
  PUBLIC hearth::node_auth hearth::node_http hearth::node_media hearth::node_support
  PRIVATE hearth::account_text hearth::node_page hearth::node_scan hearth::node_subsonic
    fmt::fmt hearth::input_bounds nlohmann_json::nlohmann_json)
hearth_embed(node_api gateway ${embedded})
