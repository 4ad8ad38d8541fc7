# https: a home's certificate, by ACME or from its owner's files, and the server that uses it.
hearth_layer(node_https FOLDER nodes/home/https
  SOURCES
    stored_state.cpp https_routes.cpp acme_certificate.cpp own_certificate.cpp https_service.cpp
  HEADERS
    acme_certificate.hpp https_options.hpp https_routes.hpp https_service.hpp https_status.hpp
    own_certificate.hpp stored_state.hpp
  PUBLIC hearth::node_acme
  PRIVATE hearth::node_api fmt::fmt hearth::input_bounds nlohmann_json::nlohmann_json)

# A home's end of the connections that come through an edge. Apart, because it needs actors.
hearth_layer(node_dialler FOLDER nodes/home/https
  SOURCES browser_dialler.cpp
  HEADERS browser_dialler.hpp
  PUBLIC hearth::edge_machines hearth::node_http hearth::node_process
  PRIVATE hearth::node_socket)
