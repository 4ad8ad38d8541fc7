#pragma once

#include "messages/base/health_check.hpp"
#include "messages/base/types.hpp"
#include "nodes/common/support/monitoring/metrics.hpp"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace hearth::cli {

/// HealthSource is a part of a process that knows how it is doing.
class HealthSource {
 public:
  virtual ~HealthSource() = default;

  /// Any thread; does not block.
  [[nodiscard]] virtual HealthChecks checks() const = 0;
  /// Sets its metrics before they are read. Any thread.
  virtual void publish(Metrics& metrics) const = 0;
  /// Called about every second on the main thread while the actors run.
  virtual void poll(Instant /*now*/) {}
};

/// Describes and sets a gauge that has no labels.
template <class Number>
void publish_gauge(Metrics& metrics, const char* name, const char* help, Number value) {
  metrics.describe(name, help);
  metrics.set_gauge(name, {}, static_cast<double>(value));
}

/// HealthMonitor gathers the checks of a process, and decides which changes are worth a log line.
/// Add all sources before other threads use it.
class HealthMonitor {
 public:
  /// A shorter failure, such as an election or the first connection, is not reported.
  static constexpr Millis settle_time{3000};
  /// The least time between two reports of a check that keeps failing for changing reasons.
  static constexpr Millis repeat_pause{15'000};

  void add(std::shared_ptr<HealthSource> source);

  /// Any thread.
  [[nodiscard]] HealthChecks checks() const;
  /// Any thread.
  void publish(Metrics& metrics) const;

  /// Polls the sources, and returns the checks that have failed or recovered. Main thread.
  [[nodiscard]] HealthChecks poll(Instant now);

 private:
  struct Failure {
    Instant report_due;
    std::vector<std::string> reported = {};
  };

  std::vector<std::shared_ptr<HealthSource>> sources_;
  std::map<std::string, Failure> failures_;  ///< By the name of the check.
};

/// Logs `health.failed` for each problem of `changed`, or `health.recovered` if it has none.
void log_health(const HealthCheck& changed);

}  // namespace hearth::cli
