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
  std::string text;  ///< Tells the operator what is wrong and, if known, how to mend it.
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
  std::vector<std::string> problems;  ///< Messages if no running super-peer accepts homes.
  std::vector<std::string> warnings;  ///< Messages if only some super-peers refuse new homes.
};

/// Returns a message for each super-peer that is drained (told to take no homes), asking the
/// operator to undrain it. `is_drained` covers all that run and are not leaving for good.
[[nodiscard]] DrainFindings drain_findings(const std::map<NodeId, bool>& is_drained,
                                           const seal::NodeList& list);

}  // namespace hearth::health
