hearth_test(sim_world IN sim
  SOURCES
    sim/world/light_seal_test.cpp sim/world/route_test.cpp
    sim/world/world_test.cpp
    sim/world/timer_queue_test.cpp sim/world/accept_queue_test.cpp
    sim/world/edge_test.cpp
  LINKS hearth::sim_run)
target_include_directories(sim_tests PRIVATE
  "${CMAKE_BINARY_DIR}/include_roots/sim_promises_internal")
hearth_test(sim_parking IN sim SOURCES sim/world/parking_test.cpp LINKS hearth::sim_run)
