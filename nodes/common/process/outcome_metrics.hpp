#pragma once
// The metrics and the check that have the same names in every role.

#include "actors/health/server_checks.hpp"
#include "actors/health/trends.hpp"
#include "actors/runtime/durations.hpp"
#include "nodes/common/process/health_monitor.hpp"

#include <functional>
#include <mutex>
#include <utility>

namespace hearth::cli {

inline void publish_durations(Metrics& metrics, const char* name, const char* help,
                              const Durations& durations) {
  std::array<std::uint64_t, Durations::bounds.size() + 1> counts{};
  std::ranges::copy(durations.buckets, counts.begin());
  metrics.describe(name, help);
  metrics.set_histogram(name, Durations::bounds, counts, durations.sum);
}

inline void publish_requests(Metrics& metrics, const Durations& served, std::uint64_t failed) {
  publish_durations(metrics, "hearth_request_duration_seconds", "Users' requests that were served.",
                    served);
  metrics.describe("hearth_request_failures_total", "Users' requests that the service failed.");
  metrics.set_counter("hearth_request_failures_total", {}, static_cast<double>(failed));
}

/// SessionHealth is the health check `sessions` of a directory or super-peer.
class SessionHealth final : public HealthSource {
 public:
  /// `open` outlives it.
  SessionHealth(const std::atomic<std::size_t>& open, std::size_t limit)
      : open_(open), limit_(static_cast<double>(limit)) {}

  [[nodiscard]] HealthChecks checks() const override {
    return {health::capacity_check("sessions", share(), "sessions")};
  }
  void publish(Metrics& metrics) const override {
    publish_gauge(metrics, "hearth_link_load_ratio", "The share in use of the limit on sessions.",
                  share());
  }

 private:
  [[nodiscard]] double share() const { return static_cast<double>(open_.load()) / limit_; }

  const std::atomic<std::size_t>& open_;
  double limit_;
};

/// TrendHealth is a health check of trends.hpp. `look` gives the trend its numbers.
template <class Trend>
class TrendHealth final : public HealthSource {
 public:
  TrendHealth(Trend trend, std::function<void(Trend&, Instant)> look)
      : look_(std::move(look)), trend_(std::move(trend)) {}

  [[nodiscard]] HealthChecks checks() const override {
    const std::lock_guard lock(mutex_);
    return {trend_.check()};
  }
  void publish(Metrics& /*metrics*/) const override {}
  void poll(Instant now) override {
    const std::lock_guard lock(mutex_);
    look_(trend_, now);
  }

 private:
  std::function<void(Trend&, Instant)> look_;
  mutable std::mutex mutex_;
  Trend trend_;
};

/// `served` and `failed`, which may be null, outlive the result.
[[nodiscard]] inline std::shared_ptr<HealthSource> delay_health(
    health::DelayTrend trend, const Durations& served, const std::atomic<std::uint64_t>* failed) {
  return std::make_shared<TrendHealth<health::DelayTrend>>(
      std::move(trend), [&served, failed](auto& delays, Instant now) {
        delays.look(served, failed == nullptr ? 0 : failed->load(), now);
      });
}

}  // namespace hearth::cli
