hearth_layer(cli_events FOLDER nodes/cli/events
  SOURCES commands.cpp duckdb_query.cpp event_cache.cpp result_text.cpp
  HEADERS commands.hpp duckdb_query.hpp event_cache.hpp result_text.hpp
  PUBLIC hearth::cli hearth::node_events
  PRIVATE hearth::node_sandbox fmt::fmt nlohmann_json::nlohmann_json)
