#include "sim/drill/control.hpp"

#include "messages/base/check.hpp"
#include "sim/drill/atlas.hpp"
#include "sim/drill/fault_fields.hpp"
#include "sim/drill/fault_rules.hpp"
#include "sim/drill/words.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <variant>

namespace hearth::drill {
namespace {

bool hits_household(const FaultAction& action, const Topology& topology) {
  if (const auto cut = cut_by(action);
      cut && cut->to.empty() && has_household(cut->from, topology)) {
    return true;  // The households of a region that is cut off from all others reach no majority.
  }
  return strikes_households(action, topology);
}

bool held_before(const RunOutcome& outcome, const SteadyState& bound) {
  return std::none_of(outcome.probes.begin(), outcome.probes.end(), [&bound](const auto& series) {
    return series.probe == bound.probe && series.before && !bound.holds(*series.before);
  });
}

}  // namespace

Drill control_of(const Drill& drill) {
  HEARTH_CHECK(drill.control.has_value());
  const auto control = drill.control.value_or(Control{});
  auto weaker = drill;
  weaker.control.reset();
  weaker.says = "Negative control: " + control.says;
  weaker.topology = control.topology.value_or(drill.topology);
  weaker.sim.without.insert(weaker.sim.without.end(), control.without.begin(),
                            control.without.end());
  if (!control.method.empty()) {
    weaker.method = control.method;
  }
  weaker.method.insert(weaker.method.end(), control.also.begin(), control.also.end());
  std::stable_sort(weaker.method.begin(), weaker.method.end(),
                   [](const Fault& a, const Fault& b) { return a.at < b.at; });
  weaker.sim.duration = Millis{0};
  weaker.sim.duration = std::max(duration_of(weaker), duration_of(drill));
  if (!excesses(weaker.topology, weaker.method, weaker.rollback).empty()) {
    weaker.tolerance = Tolerance::beyond;
  }
  return weaker;
}

std::vector<std::string> possible_failures(const Drill& drill) {
  auto names = judged_objectives(drill);
  for (const auto& bound : drill.steady_state) {
    if (drill.objectives.rto) {
      names.push_back(bound.probe);
    }
  }
  for (int i = 1; i <= promises_count; ++i) {
    names.push_back(fmt::format("P{}", i));
  }
  return names;
}

bool fails_by(const Drill& drill, const RunOutcome& outcome, const std::string& what) {
  const auto is_late = [&](const Outage& outage) {
    return outage.probe == what && misses_rto(drill, outcome, outage) &&
           held_before(outcome, drill.steady_state[outage.bound]);
  };
  const auto is_broken = [&what](const Violation& one) { return one.promise == what; };
  return std::any_of(outcome.outages.begin(), outcome.outages.end(), is_late) ||
         std::any_of(outcome.violations.begin(), outcome.violations.end(), is_broken) ||
         misses_objective(drill, outcome, what);
}

std::string why_rto_is_too_long(const Drill& drill) {
  const auto& method = drill.method;
  const auto lasts = [](const Fault& fault) { return !is_momentary(fault.action); };
  const auto is_unmaskable = [&drill](const Fault& fault) {
    return hits_household(fault.action, drill.topology);
  };
  if (!drill.objectives.rto || drill.tolerance == Tolerance::beyond ||
      std::none_of(method.begin(), method.end(), lasts) ||
      std::any_of(method.begin(), method.end(), is_unmaskable)) {
    return {};
  }
  const auto length = faults_end(drill) - method.front().at;
  if (length > *drill.objectives.rto) {
    return {};
  }
  return fmt::format(
      "the faults are over after {}, so \"rto\" of {} can be met without any failover; make them "
      "last longer than \"rto\"",
      duration_text(length), duration_text(*drill.objectives.rto));
}

}  // namespace hearth::drill
