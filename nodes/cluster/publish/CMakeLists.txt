# publish: what the service's engines are fed with: the apt repository and the DNS zone.
hearth_layer(node_publish FOLDER nodes/cluster/publish
  SOURCES apt_publisher.cpp dns_plan.cpp gdnsd_config.cpp tool_folder.cpp
  HEADERS apt_publisher.hpp dns_plan.hpp gdnsd_config.hpp
  INTERNAL tool_folder.hpp
  PUBLIC hearth::node_site hearth::node_support
  PRIVATE hearth::node_cluster hearth::node_sandbox fmt::fmt)
