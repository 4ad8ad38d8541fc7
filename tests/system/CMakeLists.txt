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
# The longest begin first. They mostly wait, so they are done beside tests that compute.
foreach(stem IN ITEMS drill drill_directories drill_init drill_inventory drill_network drill_outage
    edge acme drawn_outages renderer player fleet offline_lan health stream_leak access_model)
  set_tests_properties(system_${stem}_test PROPERTIES COST 95)
endforeach()
# These keep FFmpeg busy, which yields to other work. One runs at a time, beside tests that wait.
set_tests_properties(system_awkward_test system_awkward_cases_test system_film_cards_test
  system_film_files_test system_film_playback_test system_seek_test
  PROPERTIES RESOURCE_LOCK ffmpeg COST 95)
foreach(stem IN ITEMS accounts start hostile library membership quorum_loss shares founding crash
    export compat serve dormancy access content dlna fair_shares parking screen site stress
    suspension visit)
  set_tests_properties(system_${stem}_test PROPERTIES COST 90)
endforeach()
# subsonic_clients/ has the drivers of two third-party clients: sublime.py and library.mjs. The
# tests have no network, so a fixture installs the one from npm. listener.mjs belongs to the music
# journey, and http2_get.mjs sends a long URL.
add_test(NAME system_subsonic_npm COMMAND npm ci --ignore-scripts --no-audit --no-fund
  WORKING_DIRECTORY "${CMAKE_CURRENT_SOURCE_DIR}/library/music/subsonic_clients")
set_tests_properties(system_subsonic_npm PROPERTIES LABELS system FIXTURES_SETUP subsonic_npm)
set_property(TEST system_subsonic_clients_test APPEND PROPERTY FIXTURES_REQUIRED subsonic_npm)
# Jellyfin's SDK has the types against which answers are checked.
add_test(NAME system_jellyfin_npm COMMAND npm ci --ignore-scripts --no-audit --no-fund
  WORKING_DIRECTORY "${CMAKE_CURRENT_SOURCE_DIR}/tv_apps")
set_tests_properties(system_jellyfin_npm PROPERTIES LABELS system FIXTURES_SETUP jellyfin_npm)
set_property(TEST system_jellyfin_test system_jellyfin_access_test system_jellyfin_apps_test
  system_jellyfin_data_test system_jellyfin_lists_test
  system_slow_conversion_test system_impatient_player_test
  APPEND PROPERTY FIXTURES_REQUIRED jellyfin_npm)
# The tools of the browser tests, likewise installed by a fixture.
add_test(NAME system_web_tools COMMAND "${CMAKE_SOURCE_DIR}/dev" web-tools)
set_tests_properties(system_web_tools PROPERTIES LABELS system FIXTURES_SETUP web_tools)
list(FILTER files INCLUDE REGEX "^web/|household_tv")
set(chain 0)
foreach(file IN LISTS files)
  cmake_path(GET file STEM stem)
  set_property(TEST system_${stem} APPEND PROPERTY FIXTURES_REQUIRED web_tools)
  # Chromium keeps about a core busy, so these run in two chains, beside tests that wait.
  math(EXPR chain "1 - ${chain}")
  set_tests_properties(system_${stem} PROPERTIES RESOURCE_LOCK chromium_${chain} COST 96)
endforeach()
set_tests_properties(system_demo_library system_web_tools PROPERTIES COST 100)
set_property(TEST system_drill_test APPEND PROPERTY LABELS smoke)
