#pragma once

#include <chrono>
#include <cstdint>
#include <map>

namespace hearth::stress {

/// LatencyHistogram gives percentiles that are at most 1 % too high, in memory that does not grow
/// with the number of samples. Without samples, every figure is 0.
class LatencyHistogram {
 public:
  void add(std::chrono::nanoseconds latency);

  [[nodiscard]] std::uint64_t count() const { return count_; }
  /// The smallest latency that `percent` of the samples do not exceed (the nearest rank).
  [[nodiscard]] double percentile_ms(unsigned percent) const;

 private:
  std::map<int, std::uint64_t> count_by_bucket_;
  std::uint64_t count_ = 0;
  double max_ms_ = 0;
};

}  // namespace hearth::stress
