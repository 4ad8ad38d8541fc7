# The commands that feed the service's engines: `release publish` and `dns generate`.
hearth_layer(cli_service FOLDER nodes/cli/service
  SOURCES commands.cpp
  HEADERS commands.hpp
  PUBLIC hearth::cli
  PRIVATE hearth::node_publish fmt::fmt)
