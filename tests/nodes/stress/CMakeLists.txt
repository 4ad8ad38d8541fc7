hearth_test(nodes_stress
  SOURCES
    nodes/stress/measurements_test.cpp nodes/stress/plan_test.cpp nodes/stress/player_test.cpp
  LINKS hearth::node_stress_report)
