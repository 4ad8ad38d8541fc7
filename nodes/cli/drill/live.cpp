#include "nodes/cli/drill/live.hpp"

#include "messages/base/outside_text.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "nodes/drills/live/deployed_cluster.hpp"
#include "nodes/drills/live/deployed_plan.hpp"
#include "nodes/drills/live/live_run.hpp"
#include "sim/drill/words.hpp"
#include "sim/program/places.hpp"
#include "sim/program/stop_signals.hpp"

#include <algorithm>
#include <cstdio>
#include <fmt/format.h>
#include <unistd.h>
#include <utility>

namespace hearth::sim {
namespace {

/// Somebody has to want it: on a terminal, or by `--yes`.
bool is_approved(const RunSettings& settings, const drill::Drill& drill) {
  if (settings.yes || drill.live.approval == drill::Approval::none) {
    return true;
  }
  if (::isatty(STDIN_FILENO) == 0) {
    say(fmt::format("{} wants approval before it is run live: give --yes, or run it on a terminal",
                    drill.name));
    return false;
  }
  fmt::print(stderr, "{} breaks the cluster in {} on purpose: {}\nGo on? [y/N] ", drill.name,
             settings.on, mask_controls(drill.says));
  const int answer = std::getchar();
  if (answer != 'y' && answer != 'Y') {
    say("nothing was done");
    return false;
  }
  return true;
}

/// A cluster on one machine is smaller than what most drills are about.
void tell_size(const drill::Drill& drill, const drill::Topology& stands) {
  const auto& wanted = drill.topology;
  if (stands.homes < wanted.homes ||
      stands.super_peers_per_region < wanted.super_peers_per_region) {
    fmt::print(stderr, "{} has {} homes and {} super-peers a region: live there are {} and {}\n",
               drill.name, wanted.homes, wanted.super_peers_per_region, stands.homes,
               stands.super_peers_per_region);
  }
}

/// Neither `--yes` nor the drill's `approval` counts here: they do not say which cluster is meant.
Result<void> confirm_name(const RunSettings& settings, const drill::Inventory& inventory,
                          const drill::Drill& drill) {
  const auto name = mask_controls(inventory.cluster);
  auto given = settings.confirm;
  if (given.empty()) {
    fmt::print(stderr, "{} {} the cluster {}: {}\n", drill.name,
               settings.observe ? "puts test load on" : "breaks", name, mask_controls(drill.says));
    given = cli::typed_answer("Type the cluster's name to go on: ");
    if (::isatty(STDIN_FILENO) == 0 || given.empty()) {
      fmt::print(stderr, "\n");
    }
  }
  if (normalize_typed(given) == inventory.cluster) {
    return {};
  }
  return Error{ErrorCode::not_allowed,
               fmt::format("nothing was done: the cluster of {} is called \"{}\"; type that name, "
                           "or give it with --confirm in a script",
                           settings.on, name)};
}

/// A fault on one role of a server strikes all of them, which the prediction does not know.
void tell_shared_servers(const drill::LivePlan& plan, const drill::Inventory& inventory) {
  const bool is_shared = std::any_of(inventory.servers.begin(), inventory.servers.end(),
                                     [](const auto& server) { return server.roles.size() > 1; });
  const auto& method = plan.drill.method;
  if (is_shared && std::any_of(method.begin(), method.end(), [](const drill::Fault& fault) {
        return drill::name_of(fault.action).starts_with("process.");
      })) {
    fmt::print(stderr, "a fault of one process strikes every role of its server\n");
  }
  if (plan.drill.topology.dns == drill::Dns::plain && plan.region_order == "lose") {
    fmt::print(stderr,
               "a server that `lose` only freezes still accepts connections, so phones will not "
               "try another address; to drill a silent server, cut it off and use --observe\n");
  }
}

/// So that a leader that cannot be found stops the drill before any fault, and not between two.
Result<void> check_leaders(const LiveTarget& target) {
  for (const auto& fault : target.plan.drill.method) {
    const auto group = target.plan.is_observed ? std::nullopt : drill::led_group(fault.action);
    if (const auto leader = group ? target.cluster.leader(*group) : std::string{}; !leader) {
      return leader.error();
    }
  }
  return {};
}

bool is_inventory(const std::filesystem::path& on) {
  std::error_code ignored;
  return !std::filesystem::is_directory(on, ignored) &&
         (on.extension() == ".toml" || std::filesystem::exists(on, ignored));
}

Error cannot_run(const RunSettings& settings, const Error& why) {
  return {why.code,
          fmt::format("{} cannot run on {}: {}", settings.drill, settings.on, why.detail)};
}

Result<LiveTarget> deployed_target(const RunSettings& settings, const drill::Drill& drill) {
  const auto inventory = drill::read_inventory(settings.on);
  if (!inventory) {
    return inventory.error();
  }
  auto plan = drill::plan_deployed(drill, inventory.value(), settings.observe);
  if (!plan) {
    return cannot_run(settings, plan.error());
  }
  if (!settings.observe) {
    tell_shared_servers(plan.value(), inventory.value());
  }
  if (const auto confirmed = confirm_name(settings, inventory.value(), drill); !confirmed) {
    return confirmed.error();
  }
  auto cluster = drill::connect_to(inventory.value(), !settings.observe, say);
  if (!cluster) {
    return cluster.error();
  }
  LiveTarget target{std::move(cluster.value()), std::move(plan.value()), inventory.value().data,
                    inventory.value().cluster};
  const auto checked = check_leaders(target);
  return checked ? Result<LiveTarget>(std::move(target)) : cannot_run(settings, checked.error());
}

Result<drill::LivePlan> plan_local(const drill::Drill& drill, const drill::ClusterStatus& status,
                                   bool observe) {
  return observe ? drill::plan_observed(drill, status) : drill::plan_live(drill, status);
}

Result<LiveTarget> local_target(const RunSettings& settings, const drill::Drill& drill) {
  if (!settings.confirm.empty()) {
    return Error{
        ErrorCode::value_invalid,
        fmt::format("--confirm goes with an inventory file, and {} is none: for the folder "
                    "of `hearth up`, give --yes",
                    settings.on)};
  }
  auto cluster = drill::orders_to(settings.on);
  const auto status = drill::status_of(cluster);
  if (!status) {
    return status.error();
  }
  auto plan = plan_local(drill, status.value(), settings.observe);
  if (!plan) {
    return cannot_run(settings, plan.error());
  }
  return LiveTarget{std::move(cluster), std::move(plan.value()), settings.on,
                    "hearth up in " + settings.on};
}

}  // namespace

std::optional<LiveTarget> live_target(const RunSettings& settings, const drill::Drill& drill) {
  const bool is_deployed = is_inventory(settings.on);
  auto target = is_deployed ? deployed_target(settings, drill) : local_target(settings, drill);
  if (!target) {
    say(target.error().detail);
    return std::nullopt;
  }
  if (!is_deployed && !settings.observe && !is_approved(settings, drill)) {
    return std::nullopt;
  }
  auto stands = target.value().plan.drill.topology;
  // The test account has a home, whether or not the inventory lists it.
  stands.homes = std::max(stands.homes, 1U);
  tell_size(drill, stands);
  return std::move(target.value());
}

Result<void> check_on(const std::string& on, const drill::Drill& drill, bool observe) {
  const auto plan = [&]() -> Result<drill::LivePlan> {
    if (is_inventory(on)) {
      const auto inventory = drill::read_inventory(on);
      return inventory ? drill::plan_deployed(drill, inventory.value(), observe)
                       : inventory.error();
    }
    const auto status = drill::status_of(drill::orders_to(on));
    return status ? plan_local(drill, status.value(), observe) : status.error();
  }();
  return plan ? Result<void>() : plan.error();
}

LiveRuns play_live(const LiveTarget& target) {
  const StopSignals signals;
  LiveRuns runs;
  runs.cluster = target.name;
  for (std::uint32_t i = 1; i <= target.plan.drill.live.repeats; ++i) {
    const drill::LiveSetting setting{target.plan,
                                     target.cluster,
                                     target.data,
                                     i,
                                     [&signals] { return signals.came(); },
                                     [i](Millis at, const std::string& line) {
                                       fmt::print(stderr, "live run {}, {}: {}\n", i,
                                                  drill::spoken(at), line);
                                     }};
    runs.outcomes.push_back(drill::run_live(setting));
    runs.interrupted = signals.came();
    if (runs.outcomes.back().aborted) {
      break;
    }
  }
  return runs;
}

}  // namespace hearth::sim
