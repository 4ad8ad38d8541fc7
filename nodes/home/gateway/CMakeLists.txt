# gateway: a home's library for the programs of one person's machine, over HTTP.
hearth_layer(node_gateway FOLDER nodes/home/gateway
  SOURCES data_connection.cpp gateway.cpp library_client.cpp session_source.cpp stream_fetcher.cpp
    small_objects.cpp recent_items.cpp
    direct_paths.cpp beacon_listener.cpp
  HEADERS data_connection.hpp gateway.hpp library_client.hpp session_source.hpp stream_fetcher.hpp
    small_objects.hpp recent_items.hpp
    direct_paths.hpp beacon_listener.hpp
  PUBLIC hearth::node_api hearth::node_socket)
