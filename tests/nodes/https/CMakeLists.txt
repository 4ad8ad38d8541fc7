hearth_test(nodes_https
  SOURCES
    nodes/https/public_site_test.cpp nodes/https/renewal_test.cpp nodes/https/strangers_test.cpp
    nodes/https/delivery_window_test.cpp
  LINKS hearth::node_https)
