# The link's wire over TCP: one CAF broker owns all connections of a node.
hearth_layer(node_link FOLDER nodes/link
  SOURCES nearest_region.cpp socket.cpp tcp_link.cpp tcp_wire.cpp
    list_fetch.cpp
  HEADERS nearest_region.hpp socket.hpp socket_loop.hpp tcp_link.hpp
    list_fetch.hpp
  INTERNAL tcp_wire.hpp
  PUBLIC hearth::actors hearth::node_support CAF::io)
target_precompile_headers(hearth_node_link REUSE_FROM hearth_actors)
