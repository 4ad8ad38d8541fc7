#include "nodes/drills/live/deployed_plan.hpp"

#include "sim/drill/writer.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <string>
#include <utility>
#include <vector>

namespace hearth::drill {
namespace {

Error unfit(std::string detail) {
  return {ErrorCode::value_invalid, std::move(detail)};
}

/// A region that is lost falls silent, whereas the kernel of a killed process warns its peers.
std::string region_command(const Inventory& inventory) {
  return inventory.commands.contains("lose") ? "lose" : "kill";
}

/// The inventory's commands that `action` needs. Nothing: no command can inject it.
std::optional<std::vector<std::string>> commands_of(const FaultAction& action,
                                                    const Inventory& inventory) {
  using Commands = std::vector<std::string>;
  const auto* region = std::get_if<KillRegion>(&action);
  if (region != nullptr && region->disks == Disks::keep) {
    return Commands{region_command(inventory)};
  }
  if (std::holds_alternative<KillProcess>(action)) {
    return Commands{"kill"};
  }
  if (std::holds_alternative<PauseProcess>(action)) {
    return Commands{"pause"};
  }
  if (std::holds_alternative<RestartProcess>(action)) {
    return Commands{"restart"};
  }
  if (const auto* upgrade = std::get_if<UpgradeProcess>(&action)) {
    return Commands{upgrade->back ? "downgrade" : "upgrade"};
  }
  if (std::holds_alternative<RestoreRegion>(action)) {
    return Commands{"end"};
  }
  return std::holds_alternative<HealAll>(action) ? std::optional(Commands{}) : std::nullopt;
}

Result<void> check_commands(const FaultAction& action, const Inventory& inventory) {
  auto needed = commands_of(action, inventory);
  if (!needed) {
    return unfit(fmt::format("an inventory cannot inject {}: cause it yourself, with --observe",
                             one_line(action)));
  }
  needed->emplace_back("status");
  if (led_group(action)) {
    needed->emplace_back("survey");
  }
  for (const auto& command : *needed) {
    if (!inventory.commands.contains(command)) {
      return unfit(fmt::format("{} needs the command `{}`: add it to [commands], or use --observe",
                               name_of(action), command));
    }
  }
  return {};
}

Result<void> check_inventory(const Drill& drill, const Inventory& inventory) {
  for (const auto& fault : drill.method) {
    HEARTH_TRY(check_commands(fault.action, inventory));
  }
  for (const auto& fault : drill.rollback) {
    HEARTH_TRY(check_commands(fault.action, inventory));
  }
  if (!inventory.commands.contains("status")) {
    return unfit("the command `status` is needed: add it to [commands], or use --observe");
  }
  return {};
}

ClusterStatus listed_in(const Inventory& inventory) {
  ClusterStatus status;
  status.is_deployed = true;
  status.link = inventory.link;
  for (const auto& server : inventory.servers) {
    for (const auto& role : server.roles) {
      status.processes.push_back({server.name, role, server.region});
    }
  }
  return status;
}

}  // namespace

std::optional<std::uint32_t> led_group(const FaultAction& action) {
  return std::visit(
      [](const auto& fault) -> std::optional<std::uint32_t> {
        if constexpr (requires { fault.nodes; }) {
          return fault.nodes.leads;
        } else {
          return std::nullopt;
        }
      },
      action);
}

Result<LivePlan> plan_deployed(const Drill& drill, const Inventory& inventory, bool observe) {
  if (drill.workload.commands_per_s > 0 && inventory.data.empty()) {
    return unfit(
        "account commands need the cluster's files: set `data` in [probe] to the data folder of "
        "the test account's gateway");
  }
  if (drill.workload.browsers_per_s > 0 && inventory.link.empty()) {
    return unfit(
        "phones need something to fetch: set `link` in [probe] to the `media` URL that `hearth "
        "link create` prints for a file of the test account");
  }
  if ((drill.workload.browse_per_s > 0 || drill.workload.streams > 0) &&
      inventory.gateway.empty()) {
    return unfit(
        "pages and streams need a gateway: set `gateway` in [probe] to the URL of the test "
        "account's gateway");
  }
  if (observe) {
    return plan_observed(drill, listed_in(inventory));
  }
  HEARTH_TRY(check_inventory(drill, inventory));
  auto plan = plan_live(drill, listed_in(inventory));
  HEARTH_TRY(plan);
  plan.value().region_order = region_command(inventory);
  for (const auto& fault : drill.method) {
    if (!std::holds_alternative<HealAll>(fault.action) &&
        struck_by(fault.action, plan.value().drill.topology).empty()) {
      return unfit(
          fmt::format("the inventory has no server for {}: add one with that region and role",
                      one_line(fault.action)));
    }
  }
  // The plan takes as many nodes from each region as the smallest has. A server beyond those would
  // survive the loss of its region.
  const auto& planned = plan.value().process_by_node;
  const auto& regions = drill.topology.regions;
  for (const auto& server : inventory.servers) {
    const auto is_it = [&server](const auto& node) { return node.second == server.name; };
    if (std::find(regions.begin(), regions.end(), server.region) != regions.end() &&
        std::none_of(planned.begin(), planned.end(), is_it)) {
      return unfit(fmt::format(
          "{} has no counterpart in the other regions: a drill needs regions of equal size, so "
          "list the same number in each, or use --observe",
          server.name));
    }
  }
  return plan;
}

}  // namespace hearth::drill
