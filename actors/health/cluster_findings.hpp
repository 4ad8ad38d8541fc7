#pragma once
// What `hearth cluster check` makes of the servers' answers. Pure.

#include "actors/health/alerts.hpp"
#include "actors/replication/group_health.hpp"
#include "messages/base/health_check.hpp"
#include "messages/edge/edge_messages.hpp"
#include "messages/seal/node_list.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace hearth::health {

struct Finding {
  Check check = Check::other;
  std::string text;  ///< A cause and a remedy.
};

/// One finding for each problem of `checks`.
[[nodiscard]] std::vector<Finding> findings_in(const HealthChecks& checks);

/// All groups, from the first on; at least one, and every one of the same directories.
using ClusterHealth = std::vector<replication::GroupHealth>;

/// What is wrong in whichever group. What is wrong in all of them is said once.
[[nodiscard]] std::vector<Finding> group_findings(const ClusterHealth& cluster);
[[nodiscard]] HealthCheck quorum_check(std::uint32_t groups, std::uint32_t with_quorum);

/// What a directory or super-peer tells any client of itself and of the edges.
struct ServerTroubles {
  Role role = Role::none;
  bool is_overloaded = false;
  edge::TroublesListed listed = {};
};

[[nodiscard]] std::vector<Finding> trouble_findings(const std::map<NodeId, ServerTroubles>& servers,
                                                    const seal::NodeList& list);

/// What the operator should know of drained super-peers.
struct DrainFindings {
  std::vector<std::string> problems;  ///< No super-peer takes homes.
  std::vector<std::string> warnings;  ///< Some are drained, and others take their homes.
};

/// `is_drained` has the super-peers that run.
[[nodiscard]] DrainFindings drain_findings(const std::map<NodeId, bool>& is_drained,
                                           const seal::NodeList& list);

}  // namespace hearth::health
