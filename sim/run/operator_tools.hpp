#pragma once

#include "actors/health/cluster_findings.hpp"
#include "actors/health/server_checks.hpp"
#include "sim/promises/scene.hpp"
#include "sim/run/scrapes.hpp"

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
  /// What the operator finds at a server that does not answer.
  [[nodiscard]] std::string why_silent(const SimNode& server) const;
  /// All checks of a server that answers. Call it about once a second.
  [[nodiscard]] HealthChecks check_server(SimNode& server);
  /// Adds those metrics of a server that the critical alerts read. Call `check_server` first.
  void scrape(SimNode& server, const HealthChecks& checks, Scrapes& scrapes) const;
  /// As run at the first directory that answers.
  [[nodiscard]] std::vector<health::Finding> check_cluster() const;

 private:
  struct Life {
    std::uint64_t number = 0;
    health::LoadChecks checks;
  };

  /// The last starts of a server. The simulator has no clean stop.
  struct Starts {
    std::uint64_t lives = 0;
    std::vector<Instant> times;
  };

  [[nodiscard]] HealthCheck check_restarts(const SimNode& server);
  [[nodiscard]] HealthChecks role_checks(SimNode& server);
  [[nodiscard]] HealthChecks storage_checks(SimNode& server) const;
  [[nodiscard]] std::vector<replication::ClusterSurvey> survey_from(const SimNode& viewer) const;
  [[nodiscard]] std::map<NodeId, health::ServerTroubles> roll_call() const;

  Scene& scene_;
  World& world_;
  std::map<const SimNode*, Life> lives_;
  std::map<const SimNode*, Starts> starts_;
};

}  // namespace hearth::sim
