hearth_test(nodes_reach IN nodes_home
  SOURCES nodes/home/reach/reach_test.cpp LINKS hearth::node_reach)
