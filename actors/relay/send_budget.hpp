#pragma once

#include "messages/base/types.hpp"

#include <algorithm>
#include <chrono>
#include <cstdint>

namespace hearth::relay {

/// SendBudget is a token bucket for bytes that may go into debt: a sender waits until `open_at`,
/// sends, and then pays with `spend`. It saves up for at most `burst` while nothing is sent.
class SendBudget {
 public:
  explicit SendBudget(Millis burst) : burst_(burst) {}

  [[nodiscard]] Instant open_at() const { return open_at_; }

  /// Takes `bytes` from the bucket, which refills at `bytes_per_s` (0 is no limit). Returns the
  /// time to count as throttled: their sending time if the bucket is then under half full, or else
  /// zero. Preconditions: `now` is not before `open_at`, and `bytes` is less than 2^32.
  std::chrono::nanoseconds spend(std::uint64_t bytes, std::uint64_t bytes_per_s, Instant now) {
    if (bytes_per_s == 0) {
      return {};
    }
    const std::chrono::nanoseconds cost(bytes * 1'000'000'000 / bytes_per_s);
    open_at_ = std::max(open_at_, now - burst_) + cost;
    return open_at_ > now - burst_ / 2 ? cost : std::chrono::nanoseconds(0);
  }

 private:
  Millis burst_;
  Instant open_at_{};
};

}  // namespace hearth::relay
