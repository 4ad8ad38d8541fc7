hearth_test(sim_run
  SOURCES sim/run/checkers_test.cpp sim/run/determinism_test.cpp sim/run/drills_test.cpp
    sim/run/feud_test.cpp sim/run/fork_test.cpp sim/run/presence_test.cpp
    sim/run/swarm_test.cpp sim/run/outage_test.cpp sim/run/calibration_test.cpp
    sim/run/users_test.cpp sim/run/operator_test.cpp
    sim/run/server_load_test.cpp sim/run/day_test.cpp
  LINKS hearth::sim_program hearth::sim_swarm fmt::fmt
  SHARDS 4 SLOW)

hearth_test(controls IN sim_run
  SOURCES sim/run/controls_test.cpp sim/drill/control_test.cpp
  LINKS hearth::sim_program
  SLOW)

hearth_test(sim_disasters IN sim
  SOURCES sim/run/disasters_test.cpp
  LINKS hearth::sim_run
  SLOW)
set_property(TEST sim_disasters_tests APPEND PROPERTY LABELS smoke)

hearth_test(sick_servers IN sim_run
  SOURCES sim/run/sick_servers_test.cpp sim/run/unnoticed_test.cpp
  LINKS hearth::sim_program fmt::fmt
  SHARDS 2 SLOW)
# The sweep looks behind the layer's border, for the table of faults.
target_include_directories(sim_run_tests PRIVATE
  "${CMAKE_BINARY_DIR}/include_roots/drill_internal")

hearth_test(scale IN sim_run
  SOURCES sim/run/scale_test.cpp sim/run/failover_load_test.cpp sim/run/throttled_accounts_test.cpp
  LINKS hearth::sim_run fmt::fmt
  SLOW)
