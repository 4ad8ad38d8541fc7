# edge: the sockets of an edge.
hearth_layer(node_edge FOLDER nodes/cluster/edge
  SOURCES edge_engine.cpp check_queue.cpp
  HEADERS edge_engine.hpp check_queue.hpp
  PUBLIC hearth::edge_machines hearth::node_process hearth::node_relay
  PRIVATE hearth::node_socket)
