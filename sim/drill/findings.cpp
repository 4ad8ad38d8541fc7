#include "sim/drill/findings.hpp"

#include "sim/drill/fault_rules.hpp"
#include "sim/drill/recovery.hpp"
#include "sim/drill/words.hpp"

#include <algorithm>
#include <fmt/format.h>

namespace hearth::drill {
namespace {

constexpr Millis stretch_gap{10'000};
/// P6 gives a household so long to recover.
constexpr Millis excused_after_its_end{30'000};

/// `planned_bands` has a band for each moment at which a fault begins.
std::vector<Period> excused_times(const Drill& drill) {
  std::vector<Period> excused;
  const auto bands = planned_bands(drill.method);
  auto band = bands.begin();
  for (const auto& moment : moments_of(drill.method)) {
    if (!moment.begins) {
      continue;
    }
    const auto& action = drill.method[moment.fault].action;
    const auto* lie = std::get_if<LieToHomes>(&action);
    const bool stays = damaged_by(action) || (lie != nullptr && lie->how == Lie::fork);
    if (!why_unseen(action, drill.topology).empty()) {
      const auto end = stays ? duration_of(drill) : band->end.value_or(rollback_at(drill));
      excused.push_back({band->begin, end + excused_after_its_end});
    }
    ++band;
  }
  return excused;
}

/// `covers` are in the order of their beginnings.
Millis uncovered_part(Period period, const std::vector<Period>& covers) {
  Millis uncovered{0};
  for (const auto& cover : covers) {
    uncovered += std::clamp(cover.begin, period.begin, period.end) - period.begin;
    period.begin = std::clamp(cover.end, period.begin, period.end);
  }
  return uncovered + period.length();
}

}  // namespace

std::string Finding::line() const {
  return fmt::format("{}: {}", servers.empty() ? "cluster check" : some_of(servers), text);
}

std::optional<Millis> detection_time(const RunOutcome& run) {
  if (!run.findings || run.faults.empty()) {
    return std::nullopt;
  }
  const auto first = run.faults.front().begin;
  const auto found = std::ranges::find_if(
      *run.findings, [first](const Finding& finding) { return finding.begin >= first; });
  return found == run.findings->end() ? std::nullopt : std::optional(found->begin - first);
}

const CriticalAlert* first_alert(const RunOutcome& run) {
  if (!run.alerts) {
    return nullptr;
  }
  const auto first = run.faults.empty() ? Millis{0} : run.faults.front().begin;
  const auto found = std::ranges::find_if(
      *run.alerts, [first](const CriticalAlert& alert) { return alert.at >= first; });
  return found == run.alerts->end() ? nullptr : &*found;
}

std::string_view why_unseen(const FaultAction& action, const Topology& topology) {
  const auto* dns = std::get_if<FailDns>(&action);
  if (strikes_households(action, topology) || std::holds_alternative<HotItem>(action) ||
      (dns != nullptr && dns->nodes == NodeChoice{})) {
    return "it strikes households, or their way to the servers";
  }
  const auto* narrow = std::get_if<LimitBandwidth>(&action);
  const bool narrows_all_super_peers =
      narrow != nullptr && !narrow->links.backbone && !draws(narrow->links.from) &&
      std::ranges::count(candidates(narrow->links.from, topology), Role::super_peer, &Node::role) ==
          topology.servers(Role::super_peer);
  const auto* typo = std::get_if<MistypeDomain>(&action);
  const bool renames_service =
      typo != nullptr && !draws(typo->nodes) &&
      2 * std::ssize(candidates(typo->nodes, topology)) > topology.servers(Role::edge);
  const bool is_hidden = narrows_all_super_peers || renames_service ||
                         std::holds_alternative<TamperSplice>(action) ||
                         std::holds_alternative<LieToHomes>(action) ||
                         std::holds_alternative<FilterMessages>(action) ||
                         std::holds_alternative<FailAuthorities>(action);
  return is_hidden ? "no server's check can see it" : "";
}

std::vector<Period> stretches_of(const std::vector<Period>& bad_times) {
  std::vector<Period> stretches;
  for (const auto& period : bad_times) {
    if (stretches.empty() || period.begin - stretches.back().end >= stretch_gap) {
      stretches.push_back(period);
    }
    stretches.back().end = period.end;
  }
  return stretches;
}

Millis unnoticed_time(const Drill& drill, const std::vector<Period>& bad_times,
                      const std::vector<Finding>& findings) {
  auto covers = excused_times(drill);
  for (const auto& finding : findings) {
    if (finding.begin >= first_fault(drill)) {
      covers.push_back({finding.begin, finding.end});
    }
  }
  std::ranges::sort(covers, {}, &Period::begin);
  Millis most{0};
  auto period = bad_times.begin();
  for (const auto& stretch : stretches_of(bad_times)) {
    Millis unnoticed{0};
    for (; period != bad_times.end() && period->end <= stretch.end; ++period) {
      unnoticed += uncovered_part(*period, covers);
    }
    most = std::max(most, unnoticed);
  }
  return most;
}

}  // namespace hearth::drill
