# fleet: super-peers and edges that join with a token, and the directory's side of that.
hearth_layer(node_fleet FOLDER nodes/cluster/fleet
  SOURCES admission.cpp join_client.cpp join_tokens.cpp member.cpp
  HEADERS admission.hpp fleet_options.hpp join_client.hpp join_tokens.hpp member.hpp
  PUBLIC hearth::fleet_machines hearth::node_process
  PRIVATE fmt::fmt)
