#include "nodes/cluster/roles/export_health.hpp"

#include "nodes/common/support/text/time_text.hpp"

#include <chrono>
#include <utility>

namespace hearth::cli {

ExportHealth::ExportHealth(std::filesystem::path data)
    : data_(std::move(data)), last_(exports::read_last_export(data_)) {}

void ExportHealth::poll(Instant now) {
  if (now < read_due_) {
    return;
  }
  read_due_ = now + read_period;
  auto last = exports::read_last_export(data_);
  const std::lock_guard lock(mutex_);
  last_ = std::move(last);
}

HealthChecks ExportHealth::checks() const {
  const std::lock_guard lock(mutex_);
  HealthCheck check{"export"};
  if (auto finding = health::export_finding(last_, wall_now())) {
    check.problems.push_back(std::move(*finding));
  }
  return {check};
}

void ExportHealth::publish(Metrics& metrics) const {
  const std::lock_guard lock(mutex_);
  const auto newest = last_ && last_->has_succeeded ? last_->time : WallTime{};
  publish_gauge(metrics, "hearth_export_success_timestamp_seconds",
                "Time of this directory's newest export, or 0 if it has made none.",
                std::chrono::duration<double>(newest.time_since_epoch()).count());
  publish_gauge(metrics, "hearth_export_failed", "1 if this directory's last export has failed.",
                last_ && !last_->failure.empty() ? 1 : 0);
}

}  // namespace hearth::cli
