hearth_test(nodes IN nodes_cluster
  SOURCES nodes/cluster/relay/splice_engine_test.cpp
    nodes/cluster/relay/flow_window_test.cpp
    nodes/cluster/edge/check_queue_test.cpp
  LINKS hearth::node_edge hearth::node_relay hearth::node_socket)

# A program of its own, so that CI builds little for it under the sanitizers.
hearth_test(tasks SOURCES nodes/common/http/task_test.cpp LINKS hearth::node_http)

hearth_test(nodes_web IN nodes_home
  SOURCES
    nodes/common/http/byte_range_test.cpp nodes/cli/client_commands_test.cpp
    nodes/home/gateway/gateway_account_test.cpp nodes/home/gateway/gateway_api_test.cpp
    nodes/home/gateway/gateway_media_test.cpp nodes/common/http/http_session_test.cpp
    nodes/cli/output_file_test.cpp nodes/common/http/request_reader_test.cpp
    nodes/home/gateway/fake_home.cpp
    nodes/common/http/http_server_test.cpp nodes/home/api/api_server_test.cpp
  LINKS hearth::cli_library hearth::node_gateway hearth::node_support
    hearth::node_renderer hearth::node_visit)
target_include_directories(nodes_home_tests PRIVATE
  "${CMAKE_BINARY_DIR}/include_roots/node_http_internal")

# The home's media. Its tests use real files, made once in the build folder.
add_executable(probe_worker_helper home/scan/probe_worker_helper.cpp)
target_include_directories(probe_worker_helper PRIVATE
  "${CMAKE_BINARY_DIR}/include_roots/node_scan_internal")
target_link_libraries(probe_worker_helper PRIVATE hearth::node_prober)
hearth_test(nodes_home
  SOURCES
    nodes/home/scan/probe_test.cpp nodes/home/scan/scanner_test.cpp
    nodes/home/local/stream_server_test.cpp nodes/home/local/rendition_cache_test.cpp
    nodes/home/local/extractor_test.cpp nodes/home/local/tile_preparer_test.cpp
    nodes/home/scan/library_moves_test.cpp nodes/home/scan/scan_rules_test.cpp
    nodes/home/outside/listen_order_test.cpp
  LINKS hearth::node_home hearth::node_outside)
target_compile_definitions(nodes_home_tests PRIVATE
  "HEARTH_PROBE_HELPER=\"$<TARGET_FILE:probe_worker_helper>\"")
set_tests_properties(nodes_home_tests PROPERTIES FIXTURES_REQUIRED demo_library)
target_include_directories(nodes_home_tests PRIVATE
  "${CMAKE_BINARY_DIR}/include_roots/node_home_internal"
  "${CMAKE_BINARY_DIR}/include_roots/node_scan_internal")
add_dependencies(nodes_home_tests probe_worker_helper)

hearth_test(nodes_prober IN nodes_home SOURCES nodes/home/scan/prober_parts_test.cpp
  nodes/home/scan/description_text_test.cpp nodes/home/scan/tag_forms_test.cpp
  LINKS hearth::node_prober)

hearth_test(nodes_transcode IN nodes_home
  SOURCES
    nodes/home/media/film_plan_test.cpp
    nodes/home/media/slow_films_test.cpp
    nodes/home/media/playback_plan_test.cpp nodes/common/sandbox/sandbox_test.cpp
    nodes/home/transcode/turns_test.cpp nodes/home/media/archive_test.cpp
    nodes/home/scan/cue_text_test.cpp nodes/home/media/lyrics_test.cpp
    nodes/home/media/chapter_rule_test.cpp nodes/home/media/play_progress_test.cpp
    nodes/home/transcode/transcoder_test.cpp nodes/common/sandbox/program_run_test.cpp
  LINKS hearth::node_sandbox hearth::node_scan hearth::node_transcode
    nlohmann_json::nlohmann_json)
target_compile_definitions(nodes_home_tests PRIVATE
  "HEARTH_SANDBOX=\"$<TARGET_FILE:hearth-sandbox>\"")

hearth_test(nodes_link IN nodes_common
  SOURCES nodes/common/link/link_tcp_test.cpp nodes/common/link/nearest_region_test.cpp
    nodes/common/link/connector_test.cpp
  LINKS hearth::node_link)

# What every process is made of, and the program's own commands.
hearth_test(nodes_support IN nodes_common
  SOURCES
    nodes/common/support/config_test.cpp nodes/common/support/data_folder_test.cpp
    nodes/common/support/node_list_file_test.cpp nodes/common/support/node_support_test.cpp
    nodes/common/support/tunnel_routes_test.cpp nodes/common/support/home_choices_test.cpp
    nodes/common/support/order_socket_test.cpp nodes/common/support/resolver_test.cpp
    nodes/common/support/runtime_socket_test.cpp nodes/common/support/input_file_test.cpp
    nodes/common/support/input_text_test.cpp nodes/common/support/worker_queue_test.cpp
    nodes/common/support/blocking_pool_test.cpp
  LINKS hearth::input hearth::node_support)
hearth_test(nodes_cli IN nodes_cluster
  SOURCES
    nodes/launch/cluster_plan_test.cpp nodes/common/account/device_text_test.cpp
    nodes/common/process/drain_socket_test.cpp nodes/cluster/admin/list_signing_test.cpp
    nodes/cluster/admin/nodes_file_test.cpp nodes/common/account/qr_text_test.cpp
    nodes/common/account/share_text_test.cpp nodes/launch/supervisor_orders_test.cpp
    nodes/launch/supervisor_test.cpp nodes/launch/up_order_test.cpp
    nodes/common/account/account_page_text_test.cpp nodes/common/process/password_workers_test.cpp
    nodes/common/account/usage_text_test.cpp nodes/cluster/admin/catching_up_test.cpp
    nodes/common/account/pairing_wait_test.cpp nodes/cluster/admin/edge_domain_test.cpp
    nodes/launch/tls_tools_test.cpp nodes/home/roles/home_join_test.cpp
    nodes/cli/cluster_commands_test.cpp nodes/cluster/admin/export_store_test.cpp
    nodes/common/account/leaving_text_test.cpp nodes/cluster/admin/recovery_plan_test.cpp
  LINKS hearth::cli hearth::node_http nlohmann_json::nlohmann_json)

hearth_test(nodes_operators IN nodes_cluster
  SOURCES nodes/cluster/admin/drawn_operators_test.cpp
  LINKS hearth::cli hearth::fleet_machines)

hearth_test(nodes_subscribers IN nodes_cluster
  SOURCES nodes/cli/typed_account_test.cpp
  LINKS hearth::cli hearth::node_query fmt::fmt)

hearth_test(nodes_storage IN nodes_common
  SOURCES
    nodes/common/support/commit_thread_test.cpp nodes/common/support/daily_purge_test.cpp
    nodes/common/process/log_copy_test.cpp nodes/home/personal_replay_test.cpp
  LINKS hearth::node_process hearth::node_storage hearth::storage_rocks)

hearth_test(nodes_visit IN nodes_home
  SOURCES nodes/home/renderer/play_queue_test.cpp nodes/home/visit/visit_policy_test.cpp
    nodes/home/renderer/speakers_test.cpp nodes/home/renderer/track_list_test.cpp
  LINKS hearth::node_renderer hearth::node_visit)

hearth_test(nodes_health IN nodes_common
  SOURCES nodes/common/health/health_test.cpp nodes/common/health/server_room_test.cpp
  LINKS hearth::cluster_roles)

# Drills on a cluster that runs, without one.
hearth_test(nodes_drill IN nodes_cluster
  SOURCES
    nodes/drills/live/account_history_test.cpp nodes/drills/live/live_driver_test.cpp
    nodes/drills/live/live_plan_test.cpp nodes/drills/live/live_record_test.cpp
    nodes/drills/live/inventory_test.cpp nodes/drills/live/browser_dial_test.cpp
    nodes/drills/live/drafts_test.cpp
  LINKS hearth::node_drill)

# An emulated network between processes; the part with namespaces needs root.
hearth_test(nodes_network IN nodes_cluster
  SOURCES
    nodes/drills/network/emulated_network_test.cpp nodes/drills/network/network_order_test.cpp
    nodes/drills/network/ways_test.cpp
  LINKS hearth::node_network)

# journeys/hosts/embed_drawn_test.py runs it, also from the build with sanitizers.
add_executable(drawn-host home/embed/drawn_host.cpp)
target_link_libraries(drawn-host PRIVATE hearth-home hearth_warnings)
set_target_properties(drawn-host PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}")

foreach(folder IN ITEMS
    common/store home/auth home/https home/reach home/setup home/subsonic cluster/events
    drills/stress)
  add_subdirectory(${folder})
endforeach()
