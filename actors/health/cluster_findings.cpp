#include "actors/health/cluster_findings.hpp"

#include "actors/health/server_checks.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <set>

namespace hearth::health {
namespace {

std::string label_in_list(const NodeId& id, const seal::NodeList& list) {
  const auto* node = list.find(id);
  return fmt::format("{} ({:.8})", node == nullptr ? "a former server" : node->region, to_text(id));
}

void add_partial_members(const ClusterHealth& cluster, std::vector<Finding>& found) {
  std::map<std::string, std::size_t> groups_by_member;
  for (const auto& group : cluster) {
    if (group.leader == nullptr) {
      return;  // Without a leader, the group's members are unknown.
    }
    for (const auto& each : group.each) {
      groups_by_member[replication::label_of(*each.report)] += each.member ? 1U : 0U;
    }
  }
  for (const auto& [label, groups] : groups_by_member) {
    if (groups > 0 && groups < cluster.size()) {
      found.push_back(
          {Check::replicas, fmt::format("directory {} is a member of only {} of {} groups: "
                                        "repeat the command that was adding or removing it",
                                        label, groups, cluster.size())});
    }
  }
}

}  // namespace

std::vector<Finding> findings_in(const HealthChecks& checks) {
  std::vector<Finding> found;
  for (const auto& check : checks) {
    for (const auto& problem : check.problems) {
      found.push_back({check_named(check.name), problem});
    }
  }
  return found;
}

std::vector<Finding> group_findings(const ClusterHealth& cluster) {
  std::vector<Finding> found;
  std::map<std::string, std::vector<std::size_t>> groups_by_text;
  const auto add = [&](std::size_t group, Check check, const std::vector<std::string>& texts) {
    for (const auto& text : texts) {
      auto& groups = groups_by_text[text];
      if (groups.empty()) {
        found.push_back({check, text});
      }
      groups.push_back(group);
    }
  };
  for (std::size_t number = 0; number < cluster.size(); ++number) {
    const auto& group = cluster[number];
    add(number, group.has_quorum() ? Check::replicas : Check::quorum, group.findings);
    add(number, Check::clock, group.wrong_clocks);
  }
  for (auto& finding : found) {
    if (const auto& groups = groups_by_text.at(finding.text); groups.size() < cluster.size()) {
      finding.text = fmt::format("group {}: {}", fmt::join(groups, ", "), finding.text);
    }
  }
  add_partial_members(cluster, found);
  return found;
}

HealthCheck quorum_check(std::uint32_t groups, std::uint32_t with_quorum) {
  HealthCheck check{"quorum"};
  if (with_quorum < groups) {
    check.problems.push_back(
        fmt::format("{} of {} groups have no quorum, so their accounts cannot change or start to "
                    "play: start the directories that are down, which `hearth cluster check` names",
                    groups - with_quorum, groups));
  }
  return check;
}

std::vector<Finding> trouble_findings(const std::map<NodeId, ServerTroubles>& servers,
                                      const seal::NodeList& list) {
  std::vector<Finding> found;
  std::set<NodeId> edges;
  for (const auto& [id, server] : servers) {
    const auto role = name_of(server.role);
    if (server.is_overloaded) {
      found.push_back(
          {Check::overload, fmt::format("{} {} is overloaded, and sends callers away: {}", role,
                                        label_in_list(id, list), overload_remedy(role))});
    } else if (server.listed.is_late) {
      found.push_back(
          {Check::late, fmt::format("{} {} answers late, so edges avoid it: look at its "
                                    "network, its disk and its processor",
                                    role, label_in_list(id, list))});
    }
    for (const auto& each : server.listed.edges) {
      if (each.is_lasting && !trouble_text(each.trouble).empty() &&
          edges.insert(each.edge).second) {
        found.push_back({each.is_outdone ? Check::withdrawn : Check::serving,
                         fmt::format("the edge {:.8}, permitted by {}, {}{}", to_text(each.edge),
                                     label_in_list(each.issuer, list),
                                     each.is_outdone ? "fails the check of DNS, because it " : "",
                                     trouble_text(each.trouble))});
      }
    }
  }
  return found;
}

DrainFindings drain_findings(const std::map<NodeId, bool>& is_drained, const seal::NodeList& list) {
  const bool are_all =
      std::ranges::all_of(is_drained, [](const auto& each) { return each.second; });
  DrainFindings found;
  for (const auto& [id, drained] : is_drained) {
    if (drained) {
      (are_all ? found.problems : found.warnings)
          .push_back(fmt::format(
              "super-peer {} is drained{}: run `hearth node undrain` there to let it take homes "
              "again",
              label_in_list(id, list),
              are_all ? ", and no other takes homes, so nothing can play once its homes have left"
                      : ""));
    }
  }
  return found;
}

}  // namespace hearth::health
