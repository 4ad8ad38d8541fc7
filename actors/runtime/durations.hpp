#pragma once

#include "messages/base/types.hpp"

#include <algorithm>
#include <array>
#include <atomic>
#include <cstdint>

namespace hearth {

/// Durations is a histogram of how long one kind of work took. It is thread-safe.
struct Durations {
  /// The buckets' upper bounds, in seconds. A further bucket takes the rest.
  static constexpr std::array bounds{0.005, 0.025, 0.1, 0.25, 0.5, 1.5, 5.0};

  void add(Instant::duration took) {
    const auto seconds = std::chrono::duration<double>(took).count();
    ++buckets.at(
        static_cast<std::size_t>(std::ranges::lower_bound(bounds, seconds) - bounds.begin()));
    sum += seconds;
  }

  std::array<std::atomic<std::uint64_t>, bounds.size() + 1> buckets{};
  std::atomic<double> sum = 0;
};

}  // namespace hearth
