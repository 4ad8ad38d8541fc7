# What every process needs: files, configuration, logs, metrics, signals.
hearth_find_package(ZLIB)
hearth_layer(node_support FOLDER nodes/common/support
  SOURCES
    config/cluster_file.cpp config/config.cpp config/home_choices.cpp config/invitation.cpp
    config/node_list_file.cpp config/repeated_flag.cpp
    config/toml_file.cpp
    files/data_folder.cpp files/file_watch.cpp files/files.cpp files/output_target.cpp
    files/folder_mark.cpp
    files/spare_room.cpp files/temporary_folder.cpp files/text_file.cpp files/token_file.cpp
    monitoring/journal.cpp monitoring/logging.cpp monitoring/metrics.cpp
    monitoring/process_metrics.cpp monitoring/log_file.cpp files/folder_anchor.cpp
    network/address.cpp network/order_socket.cpp network/public_address.cpp network/resolver.cpp
    network/runtime_socket.cpp network/trusted_roots.cpp network/tunnel_routes.cpp
    program/companion_program.cpp program/descriptors.cpp program/exit_code.cpp
    program/ready_pipe.cpp program/stop_signals.cpp program/blocking_pool.cpp
    text/account_line.cpp text/endpoint_text.cpp text/gzip.cpp text/json_text.cpp text/quantity.cpp
    text/terminal.cpp text/time_text.cpp text/typed_duration.cpp
  HEADERS
    config/cluster_file.hpp config/config.hpp config/home_choices.hpp config/invitation.hpp
    config/node_list_file.hpp config/repeated_flag.hpp
    config/toml_file.hpp
    files/data_folder.hpp files/file_watch.hpp files/files.hpp files/output_target.hpp
    files/folder_mark.hpp files/spare_room.hpp
    files/temporary_folder.hpp files/text_file.hpp files/token_file.hpp files/unique_fd.hpp
    monitoring/journal.hpp monitoring/logging.hpp monitoring/metrics.hpp
    monitoring/process_metrics.hpp monitoring/log_file.hpp files/folder_anchor.hpp
    network/address.hpp network/order_socket.hpp network/outside_port.hpp network/public_address.hpp
    network/resolver.hpp network/runtime_socket.hpp network/trusted_roots.hpp
    network/tunnel_routes.hpp
    program/companion_program.hpp program/descriptors.hpp program/exit_code.hpp
    program/ready_pipe.hpp program/stop_signals.hpp program/version.hpp program/worker_queue.hpp
    program/blocking_pool.hpp program/mailbox.hpp
    text/account_line.hpp text/endpoint_text.hpp text/gzip.hpp text/json_text.hpp text/quantity.hpp
    text/terminal.hpp text/time_text.hpp text/tolerant_json.hpp text/typed_duration.hpp
  PUBLIC hearth::input_bounds hearth::messages
  PRIVATE fmt::fmt spdlog::spdlog nlohmann_json::nlohmann_json hearth::input
    PkgConfig::PROMETHEUS Threads::Threads ZLIB::ZLIB)

set(version_source "${CMAKE_CURRENT_BINARY_DIR}/version.cpp")
add_custom_target(hearth_version_source BYPRODUCTS "${version_source}" COMMENT "Reading the commit"
  COMMAND "${CMAKE_COMMAND}" "-DSOURCE=${CMAKE_SOURCE_DIR}" "-DVERSION=${PROJECT_VERSION}"
    "-DOUT=${version_source}" -P "${CMAKE_SOURCE_DIR}/.ci/cmake/write_version.cmake" VERBATIM)
add_library(hearth_version STATIC "${version_source}")
target_link_libraries(hearth_node_support PRIVATE hearth_version)

# Apart, because it is the one part that speaks HTTP.
hearth_layer(node_admin FOLDER nodes/common/support
  SOURCES monitoring/admin_server.cpp
  HEADERS monitoring/admin_server.hpp
  PUBLIC hearth::node_support
  PRIVATE hearth::node_http)

# Apart, because it needs nothing of the above.
hearth_layer(node_storage FOLDER nodes/common/support
  SOURCES files/commit_thread.cpp files/daily_purge.cpp
  HEADERS files/burst_watch.hpp files/commit_thread.hpp files/daily_purge.hpp
  PUBLIC hearth::storage
  PRIVATE Threads::Threads)
