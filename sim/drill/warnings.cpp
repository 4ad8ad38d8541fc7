#include "sim/drill/warnings.hpp"

#include "sim/drill/control.hpp"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <string_view>
#include <utility>
#include <variant>

namespace hearth::drill {
namespace {

/// The workload key that the probe needs and the drill lacks, or nothing.
std::string_view missing_workload(const Drill& drill, std::string_view probe) {
  const auto& workload = drill.workload;
  if (probe.starts_with("stream.")) {
    const bool has_storm = std::any_of(
        drill.method.begin(), drill.method.end(),
        [](const auto& fault) { return std::holds_alternative<HotItem>(fault.action); });
    return workload.streams > 0 || has_storm ? "" : "streams";
  }
  if (probe == "directory.success_ratio" || probe == "directory.commit_p99") {
    const auto rate =
        workload.commands_per_s + workload.share_changes_per_s + workload.profile_changes_per_s;
    return rate > 0 ? "" : "commands_per_s";
  }
  if (probe.starts_with("edge.")) {
    const bool has_screens = workload.screens > 0 && drill.topology.servers(Role::edge) > 0;
    return workload.browsers_per_s > 0 || has_screens ? "" : "browsers_per_s";
  }
  const bool needs_pages =
      probe.starts_with("browse.") || probe.starts_with("home.") || probe.starts_with("session.");
  return needs_pages && workload.browse_per_s == 0 ? "browse_per_s" : "";
}

/// Empty if the bound holds while users are served, and can be broken when they are not.
std::string why_bound_is_meaningless(const SteadyState& bound) {
  const auto* probe = find_probe(bound.probe);
  const bool is_ratio = probe != nullptr && probe->unit == ProbeUnit::ratio;
  const bool more_is_better = is_ratio && bound.probe != "stream.rebuffer_ratio";
  const bool is_lower = bound.side == Side::at_least;
  if (is_lower != more_is_better) {
    return fmt::format(R"({} is better when it is {}; write "{}" instead of "{}")", bound.probe,
                       more_is_better ? "higher" : "lower", is_lower ? "at_most" : "at_least",
                       is_lower ? "at_least" : "at_most");
  }
  if (is_ratio && (is_lower ? bound.bound <= 0 : bound.bound >= 1)) {
    return fmt::format("{} always keeps this bound; write one such as {}", bound.probe,
                       is_lower ? "at_least = 0.99" : "at_most = 0.01");
  }
  return {};
}

}  // namespace

std::string why_scale_is_coarse(const Drill& drill) {
  // A scaled handshake takes 0.7 ms times the scale, and callers wait for at most 400 ms.
  constexpr double scale_most = 300;
  constexpr double homes_per_server_least = 50;
  constexpr double phones_per_s_least = 1;
  const double scale = drill.sim.scale;
  const auto servers = static_cast<double>(drill.topology.servers(Role::super_peer));
  const auto homes_per_server = 2.0 * drill.topology.homes / std::max(servers, 2.0);
  const auto phones_per_s = drill.workload.browsers_per_s;
  auto finer = scale_most;
  std::string why = "a simulated server has room for only one waiting caller";
  if (const auto enough = scale * homes_per_server / homes_per_server_least; enough < finer) {
    finer = enough;
    why = fmt::format("each super-peer has only {:.0f} simulated homes", homes_per_server);
  }
  if (const auto enough = scale * phones_per_s / phones_per_s_least; enough > 0 && enough < finer) {
    finer = enough;
    why = "less than one simulated phone comes in a second";
  }
  finer = std::max(std::floor(finer), 1.0);
  if (scale <= finer) {
    return {};
  }
  return fmt::format(
      "scale = {} is too coarse, because {}, so the figures may differ from the real service's by "
      "more than a third; use a scale of at most {}, with more homes, clients and workload",
      scale, why, finer);
}

std::vector<std::string> warnings_of(const Drill& drill) {
  std::vector<std::string> warnings;
  for (const auto& bound : drill.steady_state) {
    if (const auto key = missing_workload(drill, bound.probe); !key.empty()) {
      warnings.push_back(
          fmt::format("{} has nothing to measure; add {} to [workload]", bound.probe, key));
    }
    if (auto why = why_bound_is_meaningless(bound); !why.empty()) {
      warnings.push_back(std::move(why));
    }
  }
  if (const auto& ratio = drill.objectives.commands_success_ratio; ratio && *ratio <= 0) {
    warnings.emplace_back("commands_success_ratio = 0 always holds; write one such as 0.99");
  } else if (ratio && drill.workload.commands_per_s == 0) {
    warnings.emplace_back(
        "commands_success_ratio has nothing to measure; add commands_per_s to [workload]");
  }
  if (drill.topology.dns == Dns::plain && drill.topology.servers(Role::edge) == 0) {
    warnings.emplace_back("dns concerns only phones and screens; add browsers_per_s to [workload]");
  }
  if (drill.objectives.longest_wait && drill.workload == Workload{}) {
    warnings.emplace_back("longest_wait has nothing to measure; add browse_per_s to [workload]");
  }
  if (drill.objectives.edge_success_ratio && !missing_workload(drill, "edge.").empty()) {
    warnings.emplace_back(
        "edge_success_ratio has nothing to measure; add browsers_per_s to [workload]");
  }
  if (const auto& goals = drill.objectives;
      !drill.method.empty() && !goals.rto && judged_objectives(drill).size() == 1) {
    // The one that is always judged is `converge_within`.
    warnings.emplace_back(
        "without an objective, the drill holds however long users wait; add one such as "
        "served_badly to [objectives]");
  }
  if (auto why = why_scale_is_coarse(drill); !why.empty()) {
    warnings.push_back(std::move(why));
  }
  if (auto why = why_rto_is_too_long(drill); !why.empty()) {
    warnings.push_back(std::move(why));
  }
  return warnings;
}

}  // namespace hearth::drill
