#include "nodes/cli/drill/live.hpp"

#include "messages/base/outside_text.hpp"
#include "nodes/drill/live_run.hpp"
#include "sim/drill/words.hpp"
#include "sim/program/places.hpp"
#include "sim/program/stop_signals.hpp"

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

}  // namespace

std::optional<LiveTarget> live_target(const RunSettings& settings, const drill::Drill& drill) {
  LiveTarget target;
  target.data = settings.on;
  target.cluster = drill::orders_to(settings.on);
  const auto status = drill::status_of(target.cluster);
  if (!status) {
    say(status.error().detail);
    return std::nullopt;
  }
  auto plan = drill::plan_live(drill, status.value());
  if (!plan) {
    say(fmt::format("{} cannot run on {}: {}", settings.drill, settings.on, plan.error().detail));
    return std::nullopt;
  }
  target.plan = std::move(plan.value());
  if (!is_approved(settings, drill)) {
    return std::nullopt;
  }
  tell_size(drill, target.plan.drill.topology);
  return target;
}

LiveRuns play_live(const LiveTarget& target) {
  const StopSignals signals;
  LiveRuns runs;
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
