# edge: the machines that pass a browser's TLS connection on to its home.
hearth_layer(edge_machines FOLDER actors/edge
  SOURCES browser_dial_machine.cpp client_hello.cpp edge_engine_machine.cpp edge_machine.cpp
    edge_finder.cpp edge_fitness.cpp proxy_header.cpp route_cache.cpp
  HEADERS browser_dial_machine.hpp client_hello.hpp edge_engine_machine.hpp edge_machine.hpp
    edge_finder.hpp edge_ports.hpp held_browsers.hpp name_lookups.hpp rate_limit.hpp
    edge_fitness.hpp proxy_header.hpp route_cache.hpp routing_limit.hpp unpack_answer.hpp
  PUBLIC hearth::machines)
