#pragma once

#include "actors/health/cluster_findings.hpp"
#include "actors/health/trends.hpp"
#include "sim/promises/scene.hpp"

#include <cstdint>
#include <map>
#include <vector>

namespace hearth::sim {

/// OperatorTools gives the product's health checks and `cluster check` what they would read from
/// the simulated servers. It sends no message, so it leaves the run as it is.
class OperatorTools final {
 public:
  /// `scene` outlives it.
  explicit OperatorTools(Scene& scene) : scene_(scene), world_(scene.world()) {}

  /// False for a server that is down, or that no other machine reaches, as when it is paused.
  [[nodiscard]] bool answers(const SimNode& server) const;
  /// The failing checks of `server`. Call it about once a second.
  [[nodiscard]] std::vector<health::Finding> check_server(SimNode& server);
  /// As run at the first directory that answers.
  [[nodiscard]] std::vector<health::Finding> check_cluster() const;

 private:
  struct Trends {
    std::uint64_t life = 0;
    health::DelayTrend requests = health::DelayTrend::of_requests();
    health::DelayTrend syncs = health::DelayTrend::of_syncs();
    health::HomeTrend homes = {};
  };

  [[nodiscard]] std::string why_silent(const SimNode& server) const;
  [[nodiscard]] HealthChecks role_checks(SimNode& server);
  [[nodiscard]] HealthChecks storage_checks(SimNode& server) const;
  [[nodiscard]] std::vector<replication::ClusterSurvey> survey_from(const SimNode& viewer) const;
  [[nodiscard]] std::map<NodeId, health::ServerTroubles> roll_call() const;

  Scene& scene_;
  World& world_;
  std::map<const SimNode*, Trends> trends_;
};

}  // namespace hearth::sim
