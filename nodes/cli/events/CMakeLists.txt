hearth_layer(cli_events FOLDER nodes/cli/events
  SOURCES commands.cpp
  HEADERS commands.hpp
  PUBLIC hearth::cli
  PRIVATE hearth::node_query fmt::fmt)
