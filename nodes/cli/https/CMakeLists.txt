hearth_layer(cli_https FOLDER nodes/cli/https
  SOURCES commands.cpp
  HEADERS commands.hpp
  PUBLIC hearth::cli
  PRIVATE hearth::cli_library hearth::node_client fmt::fmt nlohmann_json::nlohmann_json)
