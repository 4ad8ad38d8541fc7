#pragma once
// The metrics and the checks that have the same names in every role.

#include "actors/health/metric_names.hpp"
#include "actors/health/server_checks.hpp"
#include "actors/runtime/durations.hpp"
#include "nodes/common/health/health_monitor.hpp"
#include "nodes/common/store/object_store.hpp"

#include <chrono>
#include <functional>
#include <memory>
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
  publish_durations(metrics, health::metric::request_durations, "Users' requests that were served.",
                    served);
  metrics.describe(health::metric::request_failures, "Users' requests that the service failed.");
  metrics.set_counter(health::metric::request_failures, {}, static_cast<double>(failed));
}

inline void observe_store(Metrics& observed, std::shared_ptr<store::ObjectStore> objects) {
  observed.describe("hearth_store_requests_total", "Calls to the object store.");
  observed.observe([objects = std::move(objects)](Metrics& metrics) {
    const auto counts = objects->counts();
    for (const auto& [result, count] :
         {std::pair{"ok", counts.ok}, {"failed", counts.failed}, {"damaged", counts.damaged}}) {
      metrics.set_counter("hearth_store_requests_total", {{"result", result}},
                          static_cast<double>(count));
    }
  });
}

/// LoadHealth gives `health::LoadChecks` the facts of this process. It looks whenever it is asked,
/// so that /readyz shows an overload at once. `HealthMonitor` asks every second.
class LoadHealth final : public HealthSource {
 public:
  LoadHealth(Role role, std::function<health::LoadChecks::Facts()> facts)
      : facts_(std::move(facts)), checks_(role) {}

  [[nodiscard]] HealthChecks checks() const override {
    const std::lock_guard lock(mutex_);
    checks_.look(facts_(), std::chrono::steady_clock::now());
    return checks_.checks();
  }
  void publish(Metrics& metrics) const override {
    const std::lock_guard lock(mutex_);
    publish_gauge(metrics, "hearth_link_load_ratio", "The share in use of the limit on sessions.",
                  checks_.session_load());
  }

 private:
  std::function<health::LoadChecks::Facts()> facts_;
  mutable std::mutex mutex_;
  mutable health::LoadChecks checks_;
};

}  // namespace hearth::cli
