#pragma once
// Pure functions that turn the servers' answers into the findings of `hearth cluster check`.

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

[[nodiscard]] std::vector<Finding> findings_in(const HealthChecks& checks);

/// One entry per Raft group, by group number. It is never empty, and all list the same directories.
using ClusterHealth = std::vector<replication::GroupHealth>;

/// The problems of all Raft groups. A problem that several groups share is reported once.
[[nodiscard]] std::vector<Finding> group_findings(const ClusterHealth& cluster);
[[nodiscard]] HealthCheck quorum_check(std::uint32_t groups, std::uint32_t with_quorum);

/// What a directory or super-peer tells any client about its own overload and about faulty edges.
struct ServerTroubles {
  Role role = Role::none;
  bool is_overloaded = false;
  edge::TroublesListed listed = {};
};

[[nodiscard]] std::vector<Finding> trouble_findings(const std::map<NodeId, ServerTroubles>& servers,
                                                    const seal::NodeList& list);

struct DrainFindings {
  std::vector<std::string> problems;  ///< Set if all running super-peers are drained.
  std::vector<std::string> warnings;  ///< Set if only some super-peers are drained.
};

/// Reports each drained super-peer. `is_drained` covers all that run and are not leaving for good.
[[nodiscard]] DrainFindings drain_findings(const std::map<NodeId, bool>& is_drained,
                                           const seal::NodeList& list);

}  // namespace hearth::health
