#pragma once
// The part of `hearth drill run --on` that meets a cluster.

#include "nodes/drills/live/live_plan.hpp"
#include "sim/drill/outcome.hpp"
#include "sim/program/drill_commands.hpp"

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace hearth::sim {

struct LiveTarget {
  drill::ClusterOrders cluster;
  drill::LivePlan plan;
  std::filesystem::path data;
  std::string name;  ///< For the report.
};

struct LiveRuns {
  std::vector<drill::RunOutcome> outcomes;
  bool interrupted = false;
  std::optional<std::string> cluster;  ///< As `LiveTarget::name`.
};

/// The cluster of `settings.on`, with what of the drill can be done there, approved. Nothing: it
/// was said why not.
[[nodiscard]] std::optional<LiveTarget> live_target(const RunSettings& settings,
                                                    const drill::Drill& drill);

/// Whether `drill` could run on `on`. An inventory is only read, and the `hearth up` of a data
/// folder is asked what it runs. Prints nothing.
[[nodiscard]] Result<void> check_on(const std::string& on, const drill::Drill& drill,
                                    bool observe = false);

/// As often as the drill says; not again after a run that was aborted.
[[nodiscard]] LiveRuns play_live(const LiveTarget& target);

}  // namespace hearth::sim
