#include "nodes/common/health/health_monitor.hpp"

#include "actors/health/metric_names.hpp"
#include "nodes/common/support/monitoring/logging.hpp"

#include <utility>

namespace hearth::cli {

void HealthMonitor::add(std::shared_ptr<HealthSource> source) {
  sources_.push_back(std::move(source));
}

HealthChecks HealthMonitor::checks() const {
  HealthChecks all;
  for (const auto& source : sources_) {
    const auto some = source->checks();
    all.insert(all.end(), some.begin(), some.end());
  }
  return all;
}

void HealthMonitor::publish(Metrics& metrics) const {
  for (const auto& source : sources_) {
    source->publish(metrics);
  }
  metrics.describe(health::metric::check_ok, "1 if this check of /readyz passes, otherwise 0.");
  for (const auto& check : checks()) {
    metrics.set_gauge(health::metric::check_ok, {{"check", check.name}},
                      check.problems.empty() ? 1 : 0);
  }
}

HealthChecks HealthMonitor::poll(Instant now) {
  for (const auto& source : sources_) {
    source->poll(now);
  }
  HealthChecks changed;
  for (const auto& check : checks()) {
    if (check.problems.empty()) {
      const auto ended = failures_.extract(check.name);
      if (ended && !ended.mapped().reported.empty()) {
        changed.push_back(check);
      }
      continue;
    }
    auto& failure = failures_.try_emplace(check.name, Failure{now + settle_time}).first->second;
    if (now >= failure.report_due && failure.reported != check.problems) {
      failure = {now + repeat_pause, check.problems};
      changed.push_back(check);
    }
  }
  return changed;
}

void log_health(const HealthCheck& changed) {
  for (const auto& problem : changed.problems) {
    logs::warning("health.failed", problem, {{"check", changed.name}});
  }
  if (changed.problems.empty()) {
    logs::info("health.recovered", "the check passes again", {{"check", changed.name}});
  }
}

}  // namespace hearth::cli
