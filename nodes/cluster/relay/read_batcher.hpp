#pragma once

#include "actors/relay/relay_ports.hpp"
#include "messages/base/types.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

namespace hearth {

/// ReadBatcher decides which connections are read in batches. Waking up for each segment of a fast
/// stream costs more than moving it. So the splice loop raises such a socket's low-water mark, and
/// reads what stays below the mark when `due` says so.
class ReadBatcher {
 public:
  /// The longest that a byte waits.
  static constexpr Millis period{2};
  /// A stream is fast if it moves this much at once, and for as long as it does so in each period.
  static constexpr std::uint64_t fast_bytes = 32U << 10U;

  struct Due {
    relay::ConnectionId id = 0;
    bool is_fast = false;  ///< If not, it is no longer batched.
  };

  /// Counts what was read of a connection. Returns true if it is batched from now on.
  bool moved(relay::ConnectionId id, std::uint64_t bytes, Instant now) {
    if (const auto found = moved_by_id_.find(id); found != moved_by_id_.end()) {
      found->second += bytes;
      return false;
    }
    if (bytes < fast_bytes) {
      return false;
    }
    moved_by_id_.emplace(id, bytes);
    due_at_ = due_at_.value_or(now + period);
    return true;
  }

  [[nodiscard]] std::optional<Instant> due_at() const { return due_at_; }

  /// The connections to read now. Some of them may have been closed.
  [[nodiscard]] std::vector<Due> due(Instant now) {
    std::vector<Due> found;
    if (!due_at_ || now < *due_at_) {
      return found;
    }
    for (auto at = moved_by_id_.begin(); at != moved_by_id_.end();) {
      found.push_back({at->first, at->second >= fast_bytes});
      at->second = 0;
      at = found.back().is_fast ? std::next(at) : moved_by_id_.erase(at);
    }
    due_at_ = moved_by_id_.empty() ? std::nullopt : std::optional(now + period);
    return found;
  }

 private:
  std::map<relay::ConnectionId, std::uint64_t> moved_by_id_;  ///< In this period.
  std::optional<Instant> due_at_;
};

}  // namespace hearth
