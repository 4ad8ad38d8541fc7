# query: questions about the event dump, which DuckDB answers.
hearth_layer(node_query FOLDER nodes/cluster/query
  SOURCES duckdb_query.cpp event_cache.cpp result_text.cpp
  HEADERS duckdb_query.hpp event_cache.hpp result_text.hpp
  PUBLIC hearth::node_events
  PRIVATE hearth::node_sandbox fmt::fmt hearth::input_bounds nlohmann_json::nlohmann_json)
