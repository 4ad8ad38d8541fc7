#pragma once

#include "storage/rocks_event_log.hpp"

#include <cstddef>
#include <filesystem>
#include <string_view>

namespace hearth::cli {

/// How much memory the event log of each role gets.
[[nodiscard]] inline storage::RocksOptions log_options(const std::filesystem::path& data,
                                                       std::string_view role) {
  storage::RocksOptions options{(data / "log").string(), nullptr};
  if (role == "home") {
    // It keeps its catalogue in memory, and may live in the process of another program.
    options.write_buffer_bytes = std::size_t{4} << 20U;
    options.cache_bytes = std::size_t{1} << 20U;
    options.tables_before_compaction = 60;  // As seldom as with a directory's large buffers.
    options.has_own_threads = true;
  } else if (role == "super-peer") {
    // Bills and events are deleted within seconds, but fill the write buffer until it is flushed.
    options.write_buffer_bytes = std::size_t{2} << 20U;
    // Each is read back once, in order.
    options.cache_bytes = std::size_t{128} << 10U;
  }
  return options;
}

}  // namespace hearth::cli
