#pragma once

#include "messages/base/types.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>

namespace hearth::edge {

/// RateLimit is a token bucket for each source. To save memory, it forgets buckets that are full.
class RateLimit {
 public:
  /// While this many buckets are in use, further sources are not limited.
  static constexpr std::size_t sources_max = 65'536;

  /// A source may take `burst` tokens at once, and one more for each `interval`.
  RateLimit(std::uint32_t burst, Millis interval) : interval_(interval), depth_(interval * burst) {}

  [[nodiscard]] bool take(const std::string& source, Instant now) {
    if (now >= swept_at_ + Millis{1000}) {
      swept_at_ = now;
      std::erase_if(full_at_, [now](const auto& entry) { return entry.second <= now; });
    }
    const auto found = full_at_.find(source);
    const auto full_at = (found == full_at_.end() ? now : std::max(now, found->second)) + interval_;
    if (full_at > now + depth_) {
      return false;
    }
    if (found != full_at_.end() || full_at_.size() < sources_max) {
      full_at_.insert_or_assign(source, full_at);
    }
    return true;
  }

 private:
  Millis interval_;
  Millis depth_;
  Instant swept_at_{};
  std::map<std::string, Instant> full_at_;
};

}  // namespace hearth::edge
