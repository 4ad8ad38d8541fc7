hearth_test(nodes_reach SOURCES nodes/home/reach/reach_test.cpp LINKS hearth::node_reach)
