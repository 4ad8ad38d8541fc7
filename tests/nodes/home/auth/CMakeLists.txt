hearth_test(nodes_access IN nodes_home
  SOURCES
    actors/access/access_machine_test.cpp actors/access/home_grants_test.cpp
    nodes/home/auth/guess_pacer_test.cpp
    actors/access/credentials_test.cpp actors/access/rights_test.cpp
    actors/access/login_end_test.cpp
  LINKS hearth::node_auth)
