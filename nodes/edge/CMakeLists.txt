# edge: the sockets of an edge, and a home's end of the connections that come through one.
hearth_layer(node_edge FOLDER nodes/edge
  SOURCES browser_dialler.cpp edge_engine.cpp
  HEADERS browser_dialler.hpp edge_engine.hpp
  PUBLIC hearth::edge_machines hearth::node_http hearth::node_process hearth::node_relay
  PRIVATE hearth::node_socket)
