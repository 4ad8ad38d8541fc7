file(MAKE_DIRECTORY "${CMAKE_BINARY_DIR}/test_root/tests/sim")
file(CREATE_LINK "${CMAKE_CURRENT_SOURCE_DIR}" "${CMAKE_BINARY_DIR}/test_root/tests/sim/drill"
  SYMBOLIC)

hearth_test(drill IN sim
  SOURCES
    sim/drill/atlas_test.cpp sim/drill/catalogue_test.cpp sim/drill/docs_test.cpp
    sim/drill/json_shape.cpp sim/drill/made_up_runs.cpp sim/drill/parser_test.cpp
    sim/drill/profile_test.cpp sim/drill/recovery_test.cpp sim/drill/report_test.cpp
    sim/drill/shrink_test.cpp sim/drill/probe_meter_test.cpp sim/drill/summary_test.cpp
    sim/drill/user_waits_test.cpp sim/drill/findings_test.cpp sim/drill/what_if_test.cpp
  LINKS hearth::drill fmt::fmt nlohmann_json::nlohmann_json)
# docs_test looks behind the layer's border, to list what there is.
target_include_directories(sim_tests PRIVATE "${CMAKE_BINARY_DIR}/include_roots/drill_internal")

# Not a test: pages of made-up runs, to be looked at.
add_executable(drill_report_sample EXCLUDE_FROM_ALL report_sample.cpp made_up_runs.cpp)
target_include_directories(drill_report_sample PRIVATE "${CMAKE_BINARY_DIR}/test_root")
target_link_libraries(drill_report_sample PRIVATE hearth::drill hearth_warnings fmt::fmt)
