#pragma once

#include "actors/edge/edge_machine.hpp"
#include "nodes/cluster/edge/edge_engine.hpp"
#include "nodes/common/process/overload_health.hpp"

#include <functional>
#include <mutex>

namespace hearth::cli {

inline constexpr std::string_view permit_remedy =
    "sign a new one with `hearth cluster edges --keep-edge` or `hearth cluster permit-edge`";

/// EdgeHealth has the checks and metrics of an edge.
class EdgeHealth final : public HealthSource {
 public:
  EdgeHealth(std::size_t browsers_max, std::function<void(edge::EdgeCrowded)> tell)
      : browsers_max_(browsers_max), tell_(std::move(tell)) {}

  /// Call it first. Only `poll` and `publish` use `engine`.
  void watch(const edge::EdgeEngine& engine) { engine_ = &engine; }
  void take(const edge::EdgeStatus& status);
  void on_refused(edge::Refusal why);
  [[nodiscard]] bool is_overloaded() const { return overload_.fails(); }

  [[nodiscard]] HealthChecks checks() const override;
  void publish(Metrics& metrics) const override;
  void poll(Instant now) override;

 private:
  std::size_t browsers_max_;
  std::function<void(edge::EdgeCrowded)> tell_;
  const edge::EdgeEngine* engine_ = nullptr;
  std::atomic<Instant> overloaded_until_ = Instant{};
  OverloadHealth overload_{"edge", overloaded_until_};
  mutable std::mutex mutex_;  ///< For the members below.
  edge::EdgeStatus status_;
  double load_ = 0;
  std::uint64_t failed_ = 0;
};

}  // namespace hearth::cli
