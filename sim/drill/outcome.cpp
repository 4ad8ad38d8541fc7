#include "sim/drill/outcome.hpp"

#include "sim/drill/fault_fields.hpp"
#include "sim/drill/fault_rules.hpp"
#include "sim/drill/measures.hpp"
#include "sim/drill/words.hpp"
#include "sim/drill/writer.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <set>

namespace hearth::drill {
namespace {

std::optional<double> mean(const std::vector<Sample>& samples, Millis begin, Millis end) {
  double sum = 0;
  int count = 0;
  for (const auto& sample : samples) {
    if (sample.at >= begin && sample.at < end) {
      sum += sample.value;
      ++count;
    }
  }
  return count == 0 ? std::nullopt : std::optional(sum / count);
}

/// Promises in the order in which they were first broken.
std::vector<std::string> broken_promises(const RunOutcome& outcome) {
  std::vector<std::string> broken;
  std::set<std::string> seen;
  for (const auto& violation : outcome.violations) {
    if (seen.insert(violation.promise).second) {
      broken.push_back(broken_text(violation.promise));
    }
  }
  return broken;
}

/// Of the steady state: a bound that nothing was held against has not held. A run that broke before
/// its time measured nothing, and has failed anyway.
std::vector<std::string> never_sampled(const Drill& drill, const RunOutcome& outcome) {
  std::vector<std::string> missing;
  if (outcome.aborted || !outcome.violations.empty()) {
    return missing;
  }
  for (const auto& state : drill.steady_state) {
    const auto is_sampled = [&state](const ProbeSeries& series) {
      return series.probe == state.probe && (series.before || series.during || series.after);
    };
    if (outcome.measures(state.probe) &&
        std::none_of(outcome.probes.begin(), outcome.probes.end(), is_sampled)) {
      missing.push_back(state.probe);
    }
  }
  for (const auto& measure : measures()) {
    if (measure.must_be_measured && measure.goal(drill.objectives) && !measure.of(outcome) &&
        outcome.measures(measure.key)) {
      missing.emplace_back(measure.key);
    }
  }
  return missing;
}

/// Names only the first probe, so that `shrink` may remove the workload of the others.
std::string slow_recovery(const Drill& drill, const RunOutcome& outcome) {
  const auto late =
      std::find_if(outcome.outages.begin(), outcome.outages.end(),
                   [&](const Outage& one) { return misses_rto(drill, outcome, one); });
  const std::string text = "recovery took longer than its objective";
  return late == outcome.outages.end() ? text : fmt::format("{}: {}", text, late->probe);
}

/// Judgement is what a run comes to by one objective that the drill sets.
struct Judgement {
  std::string_view key;
  std::string_view failure;
  bool missed = false;
};

std::vector<Judgement> judgements_of(const Drill& drill, const RunOutcome& run) {
  const auto& goals = drill.objectives;
  std::vector<Judgement> all;
  if (goals.rpo_events) {
    all.push_back(
        {"rpo_events", "acknowledged events lost", run.lost_events.size() > *goals.rpo_events});
  }
  all.push_back({"converge_within", "did not converge", !run.waiting_for.empty()});
  if (goals.no_alert) {
    const bool is_raised = run.alerts && !run.alerts->empty();
    const bool only_pends = is_raised && !run.alerts->front().at;  // The pending ones come last.
    all.push_back(
        {"no_alert",
         only_pends ? "a critical alert was pending at the end" : "a critical alert was raised",
         is_raised});
  }
  for (const auto& measure : measures()) {
    if (measure.goal(goals)) {
      all.push_back({measure.key, measure.failure, measure.is_missed(goals, run)});
    }
  }
  return all;
}

}  // namespace

std::vector<std::string> judged_objectives(const Drill& drill) {
  std::vector<std::string> keys;
  for (const auto& one : judgements_of(drill, {})) {
    keys.emplace_back(one.key);
  }
  return keys;
}

bool misses_objective(const Drill& drill, const RunOutcome& outcome, std::string_view key) {
  const auto all = judgements_of(drill, outcome);
  return std::any_of(all.begin(), all.end(),
                     [key](const Judgement& one) { return one.key == key && one.missed; });
}

bool lacks_alerts(const Drill& drill, const RunOutcome& run) {
  return drill.has_alert_objective() && run.findings && !run.alerts;
}

bool is_at_worst_slow(const Drill& drill, const RunOutcome& outcome) {
  auto patient = drill;
  auto& goals = patient.objectives;
  goals.rto = goals.rto ? std::optional(Millis::max()) : std::nullopt;
  for (const auto& measure : measures()) {
    // A goal of which nothing was measured stays, and so does a fault that was never detected.
    if (!measure.may_be_excused || measure.of(outcome).value_or(Measure::never) == Measure::never) {
      continue;
    }
    measure.time != nullptr ? (goals.*measure.time).reset() : (goals.*measure.ratio).reset();
  }
  return failures_of(patient, outcome).empty();
}

std::optional<Millis> recovery_time(const Drill& drill, const RunOutcome& run,
                                    const Outage& outage) {
  if (!outage.end || drill.method.empty()) {
    return outage.end;
  }
  return *outage.end - (run.faults.empty() ? drill.method.front().at : run.faults.front().begin);
}

bool misses_rto(const Drill& drill, const RunOutcome& run, const Outage& outage) {
  const auto& rto = drill.objectives.rto;
  return rto && !drill.method.empty() &&
         recovery_time(drill, run, outage).value_or(Millis::max()) > *rto;
}

std::string_view name_of(Verdict verdict) {
  return verdict == Verdict::held ? "held" : "failed";
}

bool RunOutcome::measures(std::string_view name) const {
  return std::find(not_measured.begin(), not_measured.end(), name) == not_measured.end();
}

std::string_view name_of(Phase phase) {
  static constexpr std::string_view names[] = {"inject", "detect", "reroute", "reconnect",
                                               "converge"};
  return names[static_cast<std::size_t>(phase)];
}

std::vector<std::string> failures_of(const Drill& drill, const RunOutcome& outcome) {
  if (outcome.crashed) {
    return {fmt::format("crashed: {}", *outcome.crashed)};
  }
  auto failures = broken_promises(outcome);
  if (outcome.diverged) {
    failures.emplace_back("two runs of the seed differ");
  }
  if (outcome.aborted) {
    failures.push_back(fmt::format("aborted: {}", *outcome.aborted));
  }
  const auto& objectives = drill.objectives;
  const auto judgements = judgements_of(drill, outcome);
  const auto add_missed = [&judgements, &failures](bool grave) {
    for (const auto& one : judgements) {
      if (one.missed && grave == (one.key == "rpo_events" || one.key == "converge_within")) {
        failures.emplace_back(one.failure);
      }
    }
  };
  add_missed(true);
  for (const auto& probe : never_sampled(drill, outcome)) {
    failures.push_back(fmt::format("{} was never measured", probe));
  }
  const bool is_still_out =
      std::ranges::any_of(outcome.outages, [](const Outage& outage) { return !outage.end; });
  if (is_still_out || (objectives.rto && !drill.method.empty() && !outcome.rto)) {
    failures.emplace_back("steady state never restored");
  } else if (objectives.rto && outcome.rto && *outcome.rto > *objectives.rto) {
    failures.push_back(slow_recovery(drill, outcome));
  }
  add_missed(false);
  if (lacks_alerts(drill, outcome)) {
    failures.emplace_back("the alerts were not checked, because promtool is missing or has failed");
  }
  for (const auto& part : outcome.idle_workload) {
    failures.push_back(fmt::format("the workload did not happen: {}", part));
  }
  return failures;
}

Verdict verdict_of(const Drill& drill, const RunOutcome& outcome) {
  return failures_of(drill, outcome).empty() ? Verdict::held : Verdict::failed;
}

std::vector<FaultBand> planned_bands(const FaultPlan& method) {
  std::vector<FaultBand> bands;
  for (const auto& moment : moments_of(method)) {
    if (!moment.begins) {
      continue;
    }
    const auto& fault = method[moment.fault];
    FaultBand band{one_line(fault.action), moment.at, remedied_at(method, fault.action, moment.at)};
    if (is_momentary(fault.action)) {
      band.end = moment.at;
    } else if (fault.lasts.count() > 0) {
      band.end = std::min(band.end.value_or(Millis::max()), moment.at + fault.lasts);
    }
    bands.push_back(std::move(band));
  }
  return bands;
}

Millis faults_end(const Drill& drill) {
  Millis end{0};
  for (const auto& band : planned_bands(drill.method)) {
    end = std::max(end, band.end.value_or(rollback_at(drill)));
  }
  return end;
}

void split_series(ProbeSeries& series, Millis first_fault, std::optional<Millis> restored) {
  const auto end = restored.value_or(Millis::max());
  series.before = mean(series.samples, Millis::min(), first_fault);
  series.during = mean(series.samples, first_fault, end);
  series.after = mean(series.samples, end, Millis::max());
}

}  // namespace hearth::drill
