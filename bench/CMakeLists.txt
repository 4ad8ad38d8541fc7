# bench: one program a comparison; `./dev bench NAME` runs it beside its peer.
if(HEARTH_QUICK)  # Such a build only shows that they compile.
  add_compile_options(-O0)
endif()

add_executable(accounts_bench
  accounts_bench.cpp accounts_bench_fill.cpp accounts_bench_household.cpp
  directory_bench_links.cpp directory_bench_load.cpp)
target_include_directories(accounts_bench PRIVATE "${PROJECT_SOURCE_DIR}")
target_link_libraries(accounts_bench PRIVATE
  hearth_warnings hearth::node_cluster fmt::fmt)
add_dependencies(accounts_bench hearth)  # which it fills and asks

add_executable(directory_bench
  directory_bench.cpp directory_bench_accounts.cpp directory_bench_links.cpp
  directory_bench_load.cpp)
target_include_directories(directory_bench PRIVATE "${PROJECT_SOURCE_DIR}")
target_link_libraries(directory_bench PRIVATE
  hearth_warnings hearth::cli hearth::node_link fmt::fmt)
add_dependencies(directory_bench hearth)  # which it loads

add_executable(event_log_bench event_log_bench.cpp)
target_link_libraries(event_log_bench PRIVATE
  hearth_warnings hearth::node_storage hearth::storage_rocks RocksDB::rocksdb-shared)

add_executable(relay_bench relay_bench.cpp)
target_link_libraries(relay_bench PRIVATE hearth_warnings hearth::node_relay)

add_executable(stress_bench stress_bench.cpp)
target_link_libraries(stress_bench PRIVATE hearth_warnings hearth::machines)

add_executable(sim_bench sim_bench.cpp sim_bench_bare.cpp sim_bench_stack.cpp)
target_include_directories(sim_bench PRIVATE "${PROJECT_SOURCE_DIR}")
target_compile_definitions(sim_bench PRIVATE HEARTH_BENCH="${CMAKE_CURRENT_SOURCE_DIR}")
target_link_libraries(sim_bench PRIVATE hearth_warnings hearth::sim_run hearth_sim_memory)
