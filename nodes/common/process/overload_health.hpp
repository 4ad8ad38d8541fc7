#pragma once

#include "nodes/common/process/health_monitor.hpp"

#include <atomic>
#include <chrono>
#include <string>
#include <string_view>

namespace hearth::cli {

[[nodiscard]] inline std::string overload_remedy(std::string_view role) {
  return "do not restart or drain it, which would bring more calls; if this lasts or recurs, give "
         "it more processor time, or add another " +
         std::string(role);
}

/// OverloadHealth is the health check `overload` of a server. It never gates readiness, because
/// taking the server away would overload the others.
class OverloadHealth final : public HealthSource {
 public:
  /// The check fails before the time in `until`, which outlives it.
  OverloadHealth(std::string_view role, const std::atomic<Instant>& until)
      : role_(role), until_(until) {}

  [[nodiscard]] bool fails() const { return std::chrono::steady_clock::now() < until_.load(); }

  [[nodiscard]] HealthChecks checks() const override {
    HealthCheck check{"overload"};
    if (fails()) {
      check.problems.push_back("this " + role_ +
                               " is overloaded, and sends callers away: " + overload_remedy(role_));
    }
    return {check};
  }
  void publish(Metrics& /*metrics*/) const override {}

 private:
  std::string role_;
  const std::atomic<Instant>& until_;
};

}  // namespace hearth::cli
