#include "nodes/drills/stress/latency.hpp"

#include <algorithm>
#include <cmath>

namespace hearth::stress {
namespace {

/// Bucket n holds the latencies up to this number to the power of n, in milliseconds.
constexpr double bucket_ratio = 1.01;
constexpr double resolution_ms = 0.001;

}  // namespace

void LatencyHistogram::add(std::chrono::nanoseconds latency) {
  const auto ms = std::chrono::duration<double, std::milli>(latency).count();
  const auto bucket = std::ceil(std::log(std::max(ms, resolution_ms)) / std::log(bucket_ratio));
  ++count_by_bucket_[static_cast<int>(bucket)];
  ++count_;
  max_ms_ = std::max(max_ms_, ms);
}

double LatencyHistogram::percentile_ms(unsigned percent) const {
  std::uint64_t seen = 0;
  for (const auto& [bucket, count] : count_by_bucket_) {
    seen += count;
    if (seen * 100 >= count_ * percent) {
      return std::min(std::pow(bucket_ratio, bucket), max_ms_);
    }
  }
  return max_ms_;
}

}  // namespace hearth::stress
