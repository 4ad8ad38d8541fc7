#pragma once

#include "actors/health/server_checks.hpp"
#include "nodes/common/process/health_monitor.hpp"

#include <atomic>
#include <chrono>
#include <string>
#include <string_view>

namespace hearth::cli {

/// OverloadHealth is the health check `overload` of a directory or super-peer.
class OverloadHealth final : public HealthSource {
 public:
  /// The check fails before the time in `until`, which outlives it.
  OverloadHealth(std::string_view role, const std::atomic<Instant>& until)
      : role_(role), until_(until) {}

  [[nodiscard]] HealthChecks checks() const override {
    return {health::overload_check(role_, std::chrono::steady_clock::now() < until_.load())};
  }
  void publish(Metrics& /*metrics*/) const override {}

 private:
  std::string role_;
  const std::atomic<Instant>& until_;
};

}  // namespace hearth::cli
