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
      return;  // Its members are not known.
    }
    for (const auto& each : group.each) {
      groups_by_member[replication::label_of(*each.report)] += each.member ? 1U : 0U;
    }
  }
  for (const auto& [label, groups] : groups_by_member) {
    if (groups > 0 && groups < cluster.size()) {
      found.push_back({"replicas", fmt::format("directory {} is a member of only {} of {} groups: "
                                               "repeat the command that was adding or removing it",
                                               label, groups, cluster.size())});
    }
  }
}

bool is_about_a_clock(const std::string& text, const replication::GroupHealth& group) {
  return std::ranges::any_of(group.each, [&text](const auto& each) {
    return replication::clock_finding(*each.report) == text;
  });
}

}  // namespace

std::vector<Finding> group_findings(const ClusterHealth& cluster) {
  std::vector<Finding> found;
  std::map<std::string, std::vector<std::size_t>> groups_by_text;
  for (std::size_t number = 0; number < cluster.size(); ++number) {
    for (const auto& text : cluster[number].findings) {
      auto& groups = groups_by_text[text];
      if (groups.empty()) {
        const auto* const check = cluster[number].has_quorum() ? "replicas" : "quorum";
        found.push_back({is_about_a_clock(text, cluster[number]) ? "clock" : check, text});
      }
      groups.push_back(number);
    }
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
          {"overload", fmt::format("{} {} is overloaded, and sends callers away: {}", role,
                                   label_in_list(id, list), overload_remedy(role))});
    } else if (server.listed.is_late) {
      found.push_back({"late", fmt::format("{} {} answers late, so edges avoid it: look at its "
                                           "network, its disk and its processor",
                                           role, label_in_list(id, list))});
    }
    for (const auto& each : server.listed.edges) {
      if (each.is_lasting && !trouble_text(each.trouble).empty() &&
          edges.insert(each.edge).second) {
        found.push_back({each.is_outdone ? "withdrawn" : "serving",
                         fmt::format("the edge {:.8}, permitted by {}, {}{}", to_text(each.edge),
                                     label_in_list(each.issuer, list),
                                     each.is_outdone ? "fails the check of DNS, because it " : "",
                                     trouble_text(each.trouble))});
      }
    }
  }
  return found;
}

}  // namespace hearth::health
