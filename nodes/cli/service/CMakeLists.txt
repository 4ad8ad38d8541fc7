# The commands that feed the service's engines: `release publish` and `dns generate`.
hearth_layer(cli_service FOLDER nodes/cli/service
  SOURCES tool_folder.cpp apt_publisher.cpp gdnsd_config.cpp dns_plan.cpp commands.cpp
  HEADERS commands.hpp
  INTERNAL tool_folder.hpp apt_publisher.hpp gdnsd_config.hpp dns_plan.hpp
  PUBLIC hearth::cli
  PRIVATE hearth::node_site hearth::node_sandbox fmt::fmt)
