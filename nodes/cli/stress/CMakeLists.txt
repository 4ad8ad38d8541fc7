hearth_layer(cli_stress FOLDER nodes/cli/stress
  SOURCES command.cpp find_target.cpp
  HEADERS command.hpp
  INTERNAL find_target.hpp
  PUBLIC hearth::cli
  PRIVATE hearth::node_stress fmt::fmt)
