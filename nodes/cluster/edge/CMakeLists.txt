# edge: the sockets of an edge.
hearth_layer(node_edge FOLDER nodes/cluster/edge
  SOURCES edge_engine.cpp listen_gate.cpp
  HEADERS edge_engine.hpp listen_gate.hpp
  PUBLIC hearth::edge_machines hearth::node_process hearth::node_relay
  PRIVATE hearth::node_socket)
