hearth_test(nodes_access
  SOURCES
    actors/access_machine_test.cpp actors/home_grants_test.cpp nodes/home/api/guess_pacer_test.cpp
    actors/rights_test.cpp
  LINKS hearth::node_api)
