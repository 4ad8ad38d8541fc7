#include "nodes/drills/live/live_plan.hpp"

#include "sim/drill/driver.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <limits>
#include <utility>

namespace hearth::drill {
namespace {

Error refused(std::string detail) {
  return {ErrorCode::value_invalid, std::move(detail)};
}

bool is_of(const Node& node, const LiveProcess& process) {
  return process.role == name_of(node.role) &&
         (!is_server(node.role) || process.region == node.region);
}

std::uint32_t count_of(const ClusterStatus& cluster, Role role, const std::string& region = {}) {
  const Node node{{}, role, region};
  return static_cast<std::uint32_t>(
      std::count_if(cluster.processes.begin(), cluster.processes.end(),
                    [&node](const auto& process) { return is_of(node, process); }));
}

/// What stands in the regions of `wanted`, in each as much as in the one that has least.
Result<Topology> standing(const Topology& wanted, const ClusterStatus& cluster) {
  auto stands = wanted;
  stands.homes = count_of(cluster, Role::home);
  stands.gateways = count_of(cluster, Role::gateway);
  stands.rocks_homes = 0;
  stands.region.clear();
  stands.directories_per_region = std::numeric_limits<std::uint32_t>::max();
  stands.super_peers_per_region = stands.directories_per_region;
  stands.edges_per_region = stands.directories_per_region;
  for (const auto& region : wanted.regions) {
    const auto directories = count_of(cluster, Role::directory, region);
    const auto super_peers = count_of(cluster, Role::super_peer, region);
    if (directories < wanted.servers_in(region, Role::directory) || directories == 0 ||
        super_peers == 0) {
      return refused(fmt::format(
          "the drill wants directories and super-peers in {}: {} and {} are there, {}", region,
          directories, super_peers,
          cluster.is_deployed ? "so add them to the inventory or change the drill's topology"
                              : "start the cluster with other --regions or --directories"));
    }
    stands.directories_per_region = std::min(stands.directories_per_region, directories);
    stands.super_peers_per_region = std::min(stands.super_peers_per_region, super_peers);
    stands.edges_per_region =
        std::min(stands.edges_per_region, count_of(cluster, Role::edge, region));
  }
  return stands;
}

/// Each process once. Clients are people: they use the gateway.
std::map<std::string, std::string> match(const Topology& topology, const ClusterStatus& cluster) {
  std::map<std::string, std::string> matched;
  auto left = cluster.processes;
  for (const auto& node : nodes_of(topology)) {
    const auto found = std::find_if(left.begin(), left.end(),
                                    [&node](const auto& process) { return is_of(node, process); });
    if (found != left.end()) {
      matched.emplace(node.name, found->name);
      left.erase(found);
    }
  }
  return matched;
}

void keep_live(FaultPlan& plan) {
  std::erase_if(plan, [](const Fault& fault) { return !has_live_form(fault.action); });
}

/// Of the nodes that `choice` names, the first that does not stand.
Result<void> check_names(const NodeChoice& choice, const LivePlan& plan) {
  const auto there = candidates(choice, plan.drill.topology);
  for (const auto& name : choice.names) {
    if (std::none_of(there.begin(), there.end(),
                     [&name](const Node& node) { return node.name == name; })) {
      return refused(fmt::format(
          "the cluster has no process for {}: name another node in the drill, or add this one",
          name));
    }
  }
  return {};
}

/// Somebody at this end of a link has a process, or everybody is meant.
bool has_process(const NodeChoice& end, const LivePlan& plan) {
  const auto nodes = candidates(end, plan.drill.topology);
  return end.empty() || std::any_of(nodes.begin(), nodes.end(), [&plan](const Node& node) {
           return plan.process_by_node.contains(node.name);
         });
}

Result<void> check_links(const FaultAction& action, const LivePlan& plan) {
  const auto* links = links_of(action);
  if (links == nullptr) {
    return {};
  }
  if (!plan.network) {
    return refused(
        fmt::format("{} needs a network between the processes that can be disturbed: "
                    "start the cluster with --netns as well, as root",
                    name_of(action)));
  }
  for (const auto* end : {&links->from, &links->to}) {
    if (auto checked = check_names(*end, plan); !checked) {
      return checked;
    }
  }
  return has_process(links->from, plan) && has_process(links->to, plan)
             ? Result<void>()
             : refused(fmt::format("{}: people who use the gateway have no link of their own",
                                   name_of(action)));
}

Result<void> check_nodes(const FaultAction& action, const LivePlan& plan) {
  const auto named = std::visit(
      [&plan](const auto& fault) {
        if constexpr (requires { fault.nodes; }) {
          return check_names(fault.nodes, plan);
        } else {
          return Result<void>();
        }
      },
      action);
  if (!named) {
    return named;
  }
  for (const auto& node : struck_by(action, plan.drill.topology)) {
    if (!plan.process_by_node.contains(node.name)) {
      return refused(
          fmt::format("{} of {}: people who use the gateway have no process of their "
                      "own",
                      name_of(action), node.name));
    }
  }
  return {};
}

Result<void> check_faults(const LivePlan& plan, const ClusterStatus& cluster) {
  for (const auto& fault : plan.drill.method) {
    if (std::holds_alternative<UpgradeProcess>(fault.action) && !cluster.is_deployed) {
      return refused("hearth up runs one release: run this drill on an inventory with `upgrade`");
    }
    for (const auto& checked : {check_links(fault.action, plan), check_nodes(fault.action, plan)}) {
      if (!checked) {
        return checked;
      }
    }
  }
  return {};
}

bool can_measure(std::string_view probe, const Drill& drill, const ClusterStatus& cluster) {
  if (probe.starts_with("edge.")) {
    return !cluster.link.empty() &&
           (drill.workload.browsers_per_s > 0 || drill.workload.screens > 0);
  }
  return is_measured_live(probe, drill.workload) &&
         !(cluster.is_deployed && probe == "error.lines");
}

Result<void> check_probes(const Drill& drill, const ClusterStatus& cluster) {
  const auto& bounds = drill.steady_state;
  const auto is_measured = [&drill, &cluster](const auto& each) {
    return can_measure(each.probe, drill, cluster);
  };
  if (std::none_of(bounds.begin(), bounds.end(), is_measured)) {
    return refused("no probe of the drill's steady state can be measured from outside");
  }
  for (const auto& condition : drill.live.abort_if) {
    if (!is_measured(condition)) {
      return refused(
          fmt::format("live.abort_if: {} cannot be measured from outside, so nobody "
                      "would abort",
                      condition.probe));
    }
  }
  return {};
}

std::vector<std::string> not_measured(const Drill& drill, const ClusterStatus& cluster) {
  std::vector<std::string> names = {"presence_staleness"};
  if (drill.workload.commands_per_s == 0) {
    names.insert(names.begin(), "rpo_events");
  }
  for (const auto& bound : drill.steady_state) {
    if (!can_measure(bound.probe, drill, cluster) && bound.probe != "error.lines") {
      names.push_back(bound.probe);
    }
  }
  if (cluster.is_deployed) {
    names.emplace_back("error.lines");
  }
  return names;
}

}  // namespace

bool is_measured_live(std::string_view probe, const Workload& workload) {
  static constexpr std::array<std::string_view, 8> names = {
      "browse.success_ratio",    "browse.p99",      "home.reachable_ratio", "stream.success_ratio",
      "session.connected_ratio", "stream.open_p99", "stream.gap_p95",       "error.lines"};
  return std::find(names.begin(), names.end(), probe) != names.end() ||
         (probe.starts_with("directory.") && workload.commands_per_s > 0);
}

std::vector<Node> struck_by(const FaultAction& action, const Topology& topology) {
  const auto nodes = [&topology](const auto& fault) -> std::vector<Node> {
    if constexpr (requires { fault.nodes; }) {
      return candidates(fault.nodes, topology);
    } else if constexpr (requires { fault.region; }) {
      NodeChoice choice;
      choice.region = fault.region;
      auto all = candidates(choice, topology);
      std::erase_if(all, [](const Node& node) { return !is_server(node.role); });
      return all;
    } else {
      return {};
    }
  };
  return std::visit(nodes, action);
}

Result<LivePlan> plan_live(const Drill& drill, const ClusterStatus& cluster) {
  auto stands = standing(drill.topology, cluster);
  if (!stands) {
    return stands.error();
  }
  LivePlan plan;
  plan.drill = drill;
  plan.drill.sim = {};
  plan.drill.topology = std::move(stands.value());
  plan.network = cluster.network;
  plan.process_by_node = match(plan.drill.topology, cluster);
  plan.not_measured = not_measured(drill, cluster);
  keep_live(plan.drill.method);
  keep_live(plan.drill.rollback);
  if (plan.drill.method.empty() && !drill.method.empty()) {
    return refused("the simulator alone can make the faults of this drill");
  }
  for (const auto& checked : {check_faults(plan, cluster), check_probes(drill, cluster)}) {
    if (!checked) {
      return checked.error();
    }
  }
  return plan;
}

Result<LivePlan> plan_observed(const Drill& drill, const ClusterStatus& cluster) {
  if (const auto checked = check_probes(drill, cluster); !checked) {
    return checked.error();
  }
  LivePlan plan;
  plan.drill = drill;
  plan.drill.sim = {};
  plan.drill.live.repeats = 1;
  plan.not_measured = not_measured(drill, cluster);
  plan.is_observed = true;
  return plan;
}

}  // namespace hearth::drill
