hearth_test(storage
  SOURCES
    storage/event_log_contract_test.cpp storage/log_format_test.cpp
    storage/memory_event_log_test.cpp storage/record_run_test.cpp
    storage/rocks_acked_mark_test.cpp
    storage/rocks_disk_failure_test.cpp storage/rocks_kill_test.cpp storage/rocks_purge_test.cpp
    storage/rocks_start_test.cpp support/golden_file.cpp
    storage/rocks_copy_test.cpp storage/rocks_reading_test.cpp storage/event_log_contract.hpp
  LINKS hearth::storage hearth::storage_rocks RocksDB::rocksdb-shared)
# Helpers that know RocksDB stay with the tests that may.
file(CREATE_LINK "${CMAKE_CURRENT_SOURCE_DIR}" "${CMAKE_BINARY_DIR}/test_root/tests/storage"
  SYMBOLIC)

# The process that rocks_kill_test kills.
add_executable(event_log_appender event_log_appender.cpp)
target_include_directories(event_log_appender PRIVATE "${CMAKE_BINARY_DIR}/test_root")
target_link_libraries(event_log_appender PRIVATE
  hearth::storage_rocks hearth_warnings GTest::gtest)
set_property(SOURCE rocks_kill_test.cpp TARGET_DIRECTORY storage_tests PROPERTY COMPILE_DEFINITIONS
  "HEARTH_APPENDER=\"$<TARGET_FILE:event_log_appender>\"")
hearth_alone(rocks_kill_test.cpp TARGET_DIRECTORY storage_tests)
add_dependencies(storage_tests event_log_appender)
