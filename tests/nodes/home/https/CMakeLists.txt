hearth_test(nodes_https IN nodes_home
  SOURCES
    nodes/home/https/public_site_test.cpp nodes/home/https/renewal_test.cpp
    nodes/home/https/strangers_test.cpp nodes/home/https/delivery_window_test.cpp
  LINKS hearth::node_https)
