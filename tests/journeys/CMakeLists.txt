# Each *_test.py is a quick journey. `./dev journey` runs the others: see README.md.
set(environment
  "HEARTH_PROGRAM=$<TARGET_FILE:hearth>" "HEARTH_MEDIA=${CMAKE_BINARY_DIR}/demo-media"
  "PYTHONPATH=${CMAKE_CURRENT_SOURCE_DIR}:${CMAKE_SOURCE_DIR}/tests/system"
  PYTHONDONTWRITEBYTECODE=1)
add_custom_target(journeys_tests DEPENDS hearth hearth-drill hearth-home drawn-host)

# Through host_program.py, embed.py and embed_test.py build this against an installation. It is
# compiled here for the warnings and the linter.
add_library(embed_host OBJECT embed_host.c)
target_link_libraries(embed_host PRIVATE hearth-home hearth_warnings)

foreach(test IN ITEMS household_test prefix_test standalone_test hosts/embed_test
    hosts/embed_drawn_test hosts/embed_watch_test paths_test)
  cmake_path(GET test FILENAME stem)
  set(command "${Python3_EXECUTABLE}" "${CMAKE_CURRENT_SOURCE_DIR}/${test}.py")
  if(NOT stem STREQUAL paths_test)  # It makes its own namespaces.
    set(command "${CMAKE_SOURCE_DIR}/tests/system/own_loopback.sh" ${command} -v)
  endif()
  hearth_add_test(journey_${stem} ${command})
  set_tests_properties(journey_${stem} PROPERTIES LABELS journeys SKIP_RETURN_CODE 77
    FIXTURES_REQUIRED demo_library ENVIRONMENT "${environment}")
endforeach()
set_property(TEST journey_standalone_test journey_household_test APPEND PROPERTY LABELS smoke)
