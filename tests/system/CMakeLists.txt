# system: real processes, seen from outside. cluster.py starts them, and people.py types what
# persons do. Each *_test.py in the folders below is one test of the label `system`.
set(media "${CMAKE_BINARY_DIR}/demo-media")
set(environment
  "HEARTH_PROGRAM=$<TARGET_FILE:hearth>" "HEARTH_MEDIA=${media}" PYTHONDONTWRITEBYTECODE=1
  "PYTHONPATH=${CMAKE_CURRENT_SOURCE_DIR}" "HEARTH_ACCOUNT_WRITER=$<TARGET_FILE:account-writer>")
add_executable(account-writer account_writer.cpp)
target_link_libraries(account-writer PRIVATE hearth::cli fmt::fmt)
add_custom_target(system_tests DEPENDS account-writer hearth hearth-drill)

# Every operator edits /etc/default/hearth. If a package changes it too, even in a comment, dpkg
# asks which version to keep, and an unattended upgrade fails. This is the released file's hash.
add_test(NAME system_released_conffile
  COMMAND "${CMAKE_COMMAND}" -E sha1sum "${CMAKE_SOURCE_DIR}/deploy/systemd/hearth.default")
set_tests_properties(system_released_conffile PROPERTIES LABELS "system;unit"
  PASS_REGULAR_EXPRESSION "^68924e4d0180e3ec4502d57a02ab2cc460bd5c7f ")

hearth_add_test(system_demo_library "${CMAKE_SOURCE_DIR}/deploy/demo_library.sh" "${media}")
set_tests_properties(system_demo_library PROPERTIES LABELS system FIXTURES_SETUP demo_library)

file(GLOB_RECURSE files CONFIGURE_DEPENDS RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" *_test.py)
foreach(file IN LISTS files)
  cmake_path(GET file STEM stem)
  # With -v, unittest prints the names and reasons that .ci/run_ctest.py lists.
  hearth_add_test(system_${stem} "${CMAKE_CURRENT_SOURCE_DIR}/own_loopback.sh"
    "${Python3_EXECUTABLE}" "${CMAKE_CURRENT_SOURCE_DIR}/${file}" -v)
  set_tests_properties(system_${stem} PROPERTIES
    LABELS "system;system_${stem}" FIXTURES_REQUIRED demo_library ENVIRONMENT "${environment}")
endforeach()

# Deals the tests whose paths match `pattern` out to `count` chains. A chain runs one at a time.
function(hearth_chain_tests lock count pattern)
  list(FILTER files INCLUDE REGEX "${pattern}")
  set(chain 0)
  foreach(file IN LISTS files)
    cmake_path(GET file STEM stem)
    math(EXPR chain "(${chain} + 1) % ${count}")
    set_tests_properties(system_${stem} PROPERTIES RESOURCE_LOCK ${lock}_${chain})
  endforeach()
endfunction()
# FFmpeg and Chromium each keep a core busy, so these run beside tests that wait.
hearth_chain_tests(ffmpeg 1 "^library/films/(awkward|film_cards|film_playback|seek)")
hearth_chain_tests(chromium 2 "^web/|household_tv")
set_tests_properties(system_demo_library PROPERTIES COST 1000)  # All others wait for it.
set_property(TEST system_drill_test APPEND PROPERTY LABELS smoke)
