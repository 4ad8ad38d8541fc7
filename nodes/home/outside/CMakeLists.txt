# outside: the services of others that a home may use, TMDB and ListenBrainz.
hearth_find_modules(ICU_UC icu-uc)
hearth_layer(node_outside FOLDER nodes/home/outside
  SOURCES listen_order.cpp listen_queue.cpp
    scrobble_routes.cpp scrobbler.cpp service_json.cpp tmdb_answer.cpp
    tmdb_client.cpp tmdb_match.cpp tmdb_nfo.cpp tmdb_routes.cpp tmdb_service.cpp tmdb_settings.cpp
  HEADERS listen_order.hpp listen_queue.hpp
    retry_pause.hpp scrobble_routes.hpp scrobbler.hpp service_json.hpp
    tmdb_answer.hpp tmdb_client.hpp tmdb_match.hpp tmdb_nfo.hpp tmdb_routes.hpp tmdb_service.hpp
    tmdb_settings.hpp
  PUBLIC hearth::node_api hearth::node_scan nlohmann_json::nlohmann_json
  PRIVATE hearth::node_setup hearth::input fmt::fmt PkgConfig::ICU_UC)
