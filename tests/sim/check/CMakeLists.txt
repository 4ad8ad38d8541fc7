hearth_test(sim_check IN sim
  SOURCES sim/check/linearizability_test.cpp sim/check/linearization_search_test.cpp
  LINKS hearth::sim_base hearth::sim_check)
