# gateway: a home's library for the programs of one person's machine, over HTTP.
hearth_layer(node_gateway FOLDER nodes/home/gateway
  SOURCES beacon_listener.cpp gateway.cpp library_client.cpp recent_items.cpp session_source.cpp
    small_objects.cpp socket_port.cpp
  HEADERS beacon_listener.hpp gateway.hpp library_client.hpp recent_items.hpp session_source.hpp
    small_objects.hpp socket_port.hpp
  PUBLIC hearth::node_api hearth::node_socket)
