# Where a home can be reached without a relay: its own addresses, and what its router forwards.
hearth_find_modules(MINIUPNPC miniupnpc)
hearth_layer(node_reach FOLDER nodes/home/reach
  SOURCES address_list.cpp address_watcher.cpp lease_thread.cpp leases.cpp upnp_router.cpp
  HEADERS address_list.hpp address_watcher.hpp lease_thread.hpp leases.hpp router.hpp
  PUBLIC hearth::messages
  PRIVATE hearth::node_socket PkgConfig::MINIUPNPC Threads::Threads)
