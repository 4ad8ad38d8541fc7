hearth_test(nodes_stress IN nodes_cluster
  SOURCES
    nodes/drills/stress/measurements_test.cpp nodes/drills/stress/plan_test.cpp
    nodes/drills/stress/player_test.cpp nodes/drills/stress/crowd_multiplexer_test.cpp
  LINKS hearth::node_stress_report hearth::node_link)
target_include_directories(nodes_cluster_tests PRIVATE "${CMAKE_SOURCE_DIR}")
