#include "nodes/cluster/roles/relay_gauges.hpp"

#include "actors/health/metric_names.hpp"
#include "actors/health/server_checks.hpp"
#include "nodes/common/support/monitoring/logging.hpp"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <utility>

namespace hearth::cli {

RelayGauges::RelayGauges(const relay::RelayLimits& limits, std::uint64_t bandwidth, Ports ports)
    : limits_(limits), bandwidth_(bandwidth), ports_(std::move(ports)) {}

void RelayGauges::take(const relay::DrainShown& shown) {
  is_draining_ = shown.draining;
  const std::lock_guard lock(mutex_);
  if (counts_.outdated_homes == 0 && shown.counts.outdated_homes > 0) {
    logs::warning("homes.outdated",
                  "homes of Hearth 0.7 or older are refused, and play only at home until their "
                  "owners upgrade them: hearth_relay_homes_outdated counts them");
  }
  counts_ = shown.counts;
  constexpr std::size_t releases_max = 64;  // A home can claim any.
  for (auto& [name, homes] : releases_) {
    homes = 0;
  }
  for (const auto& [number, homes] : counts_.homes_by_release) {
    const auto name = fmt::format("{}.{}.{}", number >> 16U, number >> 8U & 0xFFU, number & 0xFFU);
    releases_[releases_.size() < releases_max || releases_.contains(name) ? name : "other"] +=
        homes;
  }
}

std::size_t RelayGauges::homes() const {
  const std::lock_guard lock(mutex_);
  return counts_.homes;
}

void RelayGauges::poll(Instant now) {
  ports_.ask({request_id, std::nullopt});
  if (now - polled_at_ < period) {
    return;
  }
  const auto sent = ports_.bytes_sent();
  const std::chrono::duration<double> elapsed = now - std::exchange(polled_at_, now);
  const std::lock_guard lock(mutex_);
  bytes_per_second_ =
      static_cast<double>(sent - std::exchange(bytes_sent_, sent)) / elapsed.count();
}

double RelayGauges::load() const {
  return std::max(health::relay_load(counts_, limits_),
                  bandwidth_ == 0 ? 0 : bytes_per_second_ / static_cast<double>(bandwidth_));
}

HealthChecks RelayGauges::checks() const {
  const std::lock_guard lock(mutex_);
  return health::relay_checks(counts_, load());
}

void RelayGauges::publish(Metrics& metrics) const {
  const std::lock_guard lock(mutex_);
  metrics.describe("hearth_relay_homes_by_release",
                   "Attached homes, by the release that they run.");
  for (const auto& [name, homes] : releases_) {
    metrics.set_gauge("hearth_relay_homes_by_release", {{"release", name}},
                      static_cast<double>(homes));
  }
  publish_gauge(metrics, health::metric::relay_homes, "Homes that are attached here.",
                counts_.homes);
  publish_gauge(metrics, "hearth_relay_homes_outdated",
                "Connected homes that are refused, because they run 0.7 or older.",
                counts_.outdated_homes);
  publish_gauge(metrics, "hearth_relay_homes_max", "The limit on homes.", limits_.homes);
  publish_gauge(metrics, health::metric::draining, "1 while this super-peer is drained.",
                is_draining_ ? 1 : 0);
  publish_gauge(metrics, "hearth_relay_ejected",
                "1 while clients have found this super-peer slow, and are sent elsewhere.",
                counts_.is_ejected ? 1 : 0);
  publish_gauge(metrics, "hearth_relay_suspended_accounts",
                "Suspended accounts that this super-peer knows of and refuses.",
                counts_.suspended_accounts);
  publish_gauge(metrics, "hearth_relay_load_ratio",
                "The largest share in use of the limits on homes, streams and bandwidth.", load());
}

}  // namespace hearth::cli
