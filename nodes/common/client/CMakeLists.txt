# client: the HTTP client for the API of a running gateway.
hearth_find_modules(CURL libcurl)
hearth_layer(node_client FOLDER nodes/common/client
  SOURCES api_client.cpp connection.cpp http_transfer.cpp outside_client.cpp
  HEADERS api_client.hpp connection.hpp http_transfer.hpp outside_client.hpp
  PUBLIC hearth::messages hearth::input_bounds nlohmann_json::nlohmann_json
  PRIVATE hearth::node_support fmt::fmt PkgConfig::TOMLPLUSPLUS PkgConfig::CURL)
