#pragma once

#include "actors/raft/raft_options.hpp"
#include "messages/base/types.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>

namespace hearth::replication {

struct GroupOptions {
  RaftOptions raft;
  /// How many applied entries and bytes stay in the log for lagging followers; one that is further
  /// behind gets a snapshot. The log is trimmed at twice either limit. Each group holds its whole
  /// log in memory, and reads it at the next start.
  std::uint64_t entries_kept = 10'000;
  std::size_t bytes_kept = std::size_t{8} << 20U;
  /// Applied entries are trimmed within about twice this time, or an hour after a restart, even if
  /// a follower lacks them, because they still reveal data that was erased from the rows.
  Millis entry_life = std::chrono::hours(24);
  bool is_copy =
      false;  ///< The log is in a copy of the node's folder. See `GroupReplica::is_copy`.
};

}  // namespace hearth::replication
