# system: real processes, seen from outside; cluster.py starts them, people.py types what persons
# do. Each other file is one test of the label `system`, except compat_site.py, which the
# compatibility tests share, compat_write.py, and compat_versions.py, which `./dev compat` runs.
# compat_served.py extends compat_site.py with a server, an edge, personal data and grants.
# compat_family.py extends that with persons, ratings and watched marks.
# friends_lan.py lays out the network for the tests of visits and renderers.
# busy_tv.py puts a TV that refuses actions in front of a real renderer.
# paired_household.py runs a home and a gateway.
# clocks.py puts the clocks of a test's processes forward.
# prober_client.py talks to hearth-prober directly, and upnp.py is a UPnP control point.
find_package(Python3 3.11 REQUIRED COMPONENTS Interpreter)
set(media "${CMAKE_BINARY_DIR}/demo-media")
set(environment
  "HEARTH_PROGRAM=$<TARGET_FILE:hearth>" "HEARTH_MEDIA=${media}" PYTHONDONTWRITEBYTECODE=1
  "HEARTH_ACCOUNT_WRITER=$<TARGET_FILE:account-writer>")
add_executable(account-writer account_writer.cpp)
target_link_libraries(account-writer PRIVATE hearth::cli fmt::fmt)
add_custom_target(system_tests DEPENDS account-writer hearth hearth-drill)

# Every operator edits /etc/default/hearth. If a package changes it too, even in a comment, dpkg
# asks which version to keep, and an unattended upgrade fails. This is the released file's hash.
add_test(NAME system_released_conffile
  COMMAND "${CMAKE_COMMAND}" -E sha1sum "${CMAKE_SOURCE_DIR}/deploy/systemd/hearth.default")
set_tests_properties(system_released_conffile PROPERTIES LABELS system
  PASS_REGULAR_EXPRESSION "^68924e4d0180e3ec4502d57a02ab2cc460bd5c7f ")

add_test(NAME system_demo_library COMMAND "${CMAKE_SOURCE_DIR}/deploy/demo_library.sh" "${media}")
set_tests_properties(system_demo_library PROPERTIES LABELS system FIXTURES_SETUP demo_library)

foreach(file IN ITEMS compat_test.py lint_test.py skips_test.py personal_test.py serve_test.py
    accounts_test.py crash_test.py descriptors_test.py drill_directories_test.py
    film_timeline_test.py server_machine_test.py
    transcode_test.py  # with ffmpeg_tools.py
    film_playback_test.py  # with picture_subtitles.py
    awkward_test.py  # With awkward_films.py as its generator, and awkward_check.py as its judge.
    awkward_cases_test.py
    film_truth_test.py
    drill_network_test.py drill_test.py events_test.py export_test.py input_test.py tour_test.py
    health_test.py disk_test.py avatar_test.py suspension_test.py
    dlna_test.py dlna_profiles_test.py dlna_transfer_test.py  # They share dlna_site.py and upnp.py.
    founding_test.py hostile_test.py library_test.py load_test.py membership_test.py
    page_test.py page_account_test.py page_lan_test.py page_household_test.py page_outputs_test.py
    page_timeline_test.py
    page_music_test.py  # With page_music_library.py as its music.
    renderer_test.py visit_test.py
    dlna_films_test.py renderer_habits_test.py  # With tv_site.py as their fixture.
    drill_inventory_test.py drill_outage_test.py
    addresses_test.py home_commands_test.py login_link_test.py content_test.py
    stress_test.py parking_test.py direct_test.py offline_lan_test.py
    film_cards_test.py film_files_test.py page_versions_test.py
    film_library_test.py
    evening_test.py page_evening_test.py  # With evening_library.py as their files.
    music_tags_test.py  # With helpers of content_test.py, prober_test.py and subsonic_music.py.
    prober_test.py access_test.py audience_test.py edge_test.py setup_test.py site_test.py
    access_model_test.py  # With model_household.py, model_users.py and model_media.py as its parts.
    acme_test.py https_test.py  # With https_site.py as their fixture.
    subsonic_test.py subsonic_clients_test.py  # With subsonic_site.py as their fixture.
    subsonic_library_test.py  # With subsonic_music.py as its library.
    manage_test.py  # With the browser of setup_test.py.
    bounds_test.py family_test.py recordings_test.py  # With family_site.py as their fixture.
    import_test.py playlists_test.py page_import_test.py  # With itunes_library.py as their input.
    screen_test.py dormancy_test.py agreement_test.py short_address_test.py
    tmdb_test.py scrobble_test.py  # With outside_site.py and outside_services.py as their fixture.
    page_outside_test.py
    player_test.py  # With player_rules.py as its library, and ../data/player_rules.json.
    fair_shares_test.py lan_test.py vpn_test.py computer_test.py
    backup_test.py damage_test.py full_disk_test.py  # With backup_site.py as their fixture.
    lost_access_test.py household_tv_test.py
    fleet_test.py  # With paired_household.py.
    conversion_test.py cue_test.py moves_test.py  # With the sites of content_test.py.
    small_objects_test.py stream_leak_test.py
    privacy_test.py quorum_loss_test.py range_test.py secrets_test.py shares_test.py start_test.py)
  cmake_path(GET file STEM stem)
  # With -v, unittest prints the names and reasons that .ci/skips.py lists.
  add_test(NAME system_${stem} COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/own_loopback.sh"
    $<TARGET_FILE:Python3::Interpreter> "${CMAKE_CURRENT_SOURCE_DIR}/${file}" -v)
  set_tests_properties(system_${stem} PROPERTIES
    LABELS system FIXTURES_REQUIRED demo_library TIMEOUT 300 ENVIRONMENT "${environment}")
endforeach()
# The longest begin first. They mostly wait, so they are done beside tests that compute.
foreach(stem IN ITEMS drill drill_directories drill_inventory drill_network drill_outage edge acme
    renderer player fleet offline_lan health stream_leak access_model)
  set_tests_properties(system_${stem}_test PROPERTIES COST 95 TIMEOUT 600)
endforeach()
# These keep FFmpeg busy, which yields to other work. One runs at a time, beside tests that wait.
set_tests_properties(system_awkward_test system_awkward_cases_test system_film_cards_test
  system_film_files_test system_film_playback_test
  PROPERTIES RESOURCE_LOCK ffmpeg COST 95 TIMEOUT 600)
foreach(stem IN ITEMS accounts start hostile library membership quorum_loss shares founding crash
    export compat serve dormancy access content dlna fair_shares parking screen site stress
    suspension visit)
  set_tests_properties(system_${stem}_test PROPERTIES COST 90)
endforeach()
# subsonic_clients/ has the drivers of two third-party clients: sublime.py and library.mjs. The
# tests have no network, so a fixture installs the one from npm. listener.mjs belongs to the music
# journey, and http2_get.mjs sends a long URL.
add_test(NAME system_subsonic_npm COMMAND npm ci --ignore-scripts --no-audit --no-fund
  WORKING_DIRECTORY "${CMAKE_CURRENT_SOURCE_DIR}/subsonic_clients")
set_tests_properties(system_subsonic_npm PROPERTIES LABELS system FIXTURES_SETUP subsonic_npm)
set_property(TEST system_subsonic_clients_test APPEND PROPERTY FIXTURES_REQUIRED subsonic_npm)
# The tools of the browser tests, likewise installed by a fixture.
add_test(NAME system_web_tools COMMAND "${CMAKE_SOURCE_DIR}/dev" web-tools)
set_tests_properties(system_web_tools PROPERTIES LABELS system FIXTURES_SETUP web_tools)
set(pages system_page_import_test
  system_page_test system_page_account_test system_page_lan_test system_page_music_test
  system_page_versions_test
  system_page_household_test system_page_outputs_test system_household_tv_test
  system_page_evening_test system_page_outside_test system_page_timeline_test)
set_property(TEST ${pages} APPEND PROPERTY FIXTURES_REQUIRED web_tools)
# Chromium keeps more than a core busy, so one runs at a time and counts as three tests. ctest never
# waits for three job slots to be free, so each fixture takes three and frees them all at once.
set_tests_properties(${pages} PROPERTIES RESOURCE_LOCK chromium PROCESSORS 3 COST 96 TIMEOUT 600)
set_tests_properties(system_demo_library system_web_tools PROPERTIES PROCESSORS 3 COST 100)
