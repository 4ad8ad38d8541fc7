# The program from outside: what it prints, writes and returns.
file(MAKE_DIRECTORY "${CMAKE_BINARY_DIR}/test_root/tests/sim")
file(CREATE_LINK "${CMAKE_CURRENT_SOURCE_DIR}" "${CMAKE_BINARY_DIR}/test_root/tests/sim/program"
  SYMBOLIC)
hearth_test(sim_program IN sim_run
  SOURCES
    sim/program/docs_test.cpp sim/program/program_test.cpp sim/program/shell.cpp
    sim/program/sync_times_test.cpp sim/program/wrong_files_test.cpp
    sim/program/what_if_test.cpp
    sim/program/check_test.cpp
  LINKS hearth::sim_program fmt::fmt nlohmann_json::nlohmann_json
  SLOW)
add_dependencies(sim_run_tests hearth hearth-drill)
