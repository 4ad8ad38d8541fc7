#pragma once

#include "messages/base/types.hpp"

#include <cstdint>
#include <utility>

namespace hearth {

/// BurstWatch tells when a count that has risen much has come to rest. Pure.
class BurstWatch {
 public:
  static constexpr std::uint64_t rise_min = 50;
  static constexpr Millis rest_min{6000};

  /// True once for each rise by `rise_min` or more, when `count` has stood still for `rest_min`.
  [[nodiscard]] bool has_ended(std::uint64_t count, Instant now) {
    if (std::exchange(count_, count) != count) {
      changed_at_ = now;
    }
    const bool ended = count - at_rest_ >= rise_min && now - changed_at_ >= rest_min;
    at_rest_ = ended ? count : at_rest_;
    return ended;
  }

 private:
  std::uint64_t count_ = 0;
  std::uint64_t at_rest_ = 0;
  Instant changed_at_{};
};

}  // namespace hearth
