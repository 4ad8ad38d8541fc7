hearth_layer(cli_access FOLDER nodes/cli/access
  SOURCES commands.cpp grant_requests.cpp grant_text.cpp
  HEADERS commands.hpp
  INTERNAL grant_requests.hpp grant_text.hpp
  PUBLIC hearth::cli
  PRIVATE hearth::cli_library fmt::fmt nlohmann_json::nlohmann_json)
