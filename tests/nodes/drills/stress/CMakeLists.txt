hearth_test(nodes_stress
  SOURCES
    nodes/drills/stress/measurements_test.cpp nodes/drills/stress/plan_test.cpp
    nodes/drills/stress/player_test.cpp
  LINKS hearth::node_stress_report)
