# Listening and connecting, without CAF: data connections use them too.
hearth_layer(node_socket FOLDER nodes/common/link
  SOURCES address_history.cpp connection_race.cpp connector.cpp socket.cpp data_pool.cpp
    data_socket.cpp local_subnets.cpp socket_setup.cpp
    tunnel_dial.cpp tunnel_pump.cpp tunnel_server.cpp
  HEADERS connector.hpp socket.hpp data_pool.hpp data_socket.hpp listen_backlog.hpp
    local_subnets.hpp socket_setup.hpp tunnel_dial.hpp tunnel_server.hpp
  INTERNAL address_history.hpp connection_race.hpp tunnel_attempt.hpp tunnel_pump.hpp
  PUBLIC hearth::node_support hearth::machines
  PRIVATE Threads::Threads hearth::node_http PkgConfig::HTTPS_LIBRARIES)
hearth_alone(data_socket.cpp)  # <linux/tcp.h> clashes with <netinet/tcp.h>.

# The link's wire over TCP: one CAF broker owns all connections of a node.
hearth_layer(node_link FOLDER nodes/common/link
  SOURCES nearest_region.cpp tcp_link.cpp tcp_wire.cpp
    list_fetch.cpp
  HEADERS nearest_region.hpp socket_loop.hpp tcp_link.hpp
    list_fetch.hpp
  INTERNAL tcp_wire.hpp
  PUBLIC hearth::actors hearth::node_socket CAF::io)
