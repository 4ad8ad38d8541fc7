#pragma once

#include "actors/raft/raft_options.hpp"
#include "messages/base/types.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>

namespace hearth::replication {

struct GroupOptions {
  RaftOptions raft;
  /// What stays in the log behind what is applied, for followers that were away for a while; who
  /// lacks more gets a snapshot. The log is trimmed when it has twice as much of either. All of it
  /// is in memory, for each group, and read at the next start.
  std::uint64_t entries_kept = 10'000;
  std::size_t bytes_kept = std::size_t{8} << 20U;
  /// No entry stays for more than twice as long, whoever lacks it: it tells what rows have
  /// forgotten. Nor for more than an hour after the next start.
  Millis entry_life = std::chrono::hours(24);
};

}  // namespace hearth::replication
