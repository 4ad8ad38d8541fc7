#pragma once

#include "actors/health/server_checks.hpp"
#include "nodes/cluster/edge/edge_engine.hpp"
#include "nodes/common/health/health_monitor.hpp"

#include <functional>
#include <mutex>

namespace hearth::cli {

/// EdgeHealth has the checks and metrics of an edge.
class EdgeHealth final : public HealthSource {
 public:
  EdgeHealth(std::size_t browsers_max, std::function<void(edge::EdgeCrowded)> tell)
      : browsers_max_(browsers_max), tell_(std::move(tell)) {}

  /// Call it first. Only `poll` and `publish` use `engine`.
  void watch(const edge::EdgeEngine& engine) { engine_ = &engine; }
  void take(const edge::EdgeStatus& status);
  void on_refused(edge::Refusal why);
  [[nodiscard]] bool is_overloaded() const;

  [[nodiscard]] HealthChecks checks() const override;
  void publish(Metrics& metrics) const override;
  void poll(Instant now) override;

 private:
  std::size_t browsers_max_;
  std::function<void(edge::EdgeCrowded)> tell_;
  const edge::EdgeEngine* engine_ = nullptr;
  mutable std::mutex mutex_;  ///< For the members below.
  health::EdgeFacts facts_;
};

}  // namespace hearth::cli
