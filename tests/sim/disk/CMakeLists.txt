hearth_test(sim_disk IN sim
  SOURCES
    sim/disk/event_log_on_sim_disk_test.cpp sim/disk/node_disk_test.cpp
    sim/disk/rocks_node_disk_test.cpp sim/disk/sim_commit_engine_test.cpp
    sim/disk/sim_disk_test.cpp sim/random_test.cpp storage/event_log_contract.hpp
  LINKS hearth::sim_disk)
file(MAKE_DIRECTORY "${CMAKE_BINARY_DIR}/test_root/tests/sim")
file(CREATE_LINK "${CMAKE_CURRENT_SOURCE_DIR}" "${CMAKE_BINARY_DIR}/test_root/tests/sim/disk"
  SYMBOLIC)
