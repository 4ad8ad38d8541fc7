#pragma once
// Charts of the report. Shapes are SVG that stretches with the page, words are HTML beside them:
// they stay readable on a phone.

#include "sim/drill/report.hpp"

#include <string>

namespace hearth::drill {

/// How an objective's values spread over the runs: histogram, percentiles, the objective.
[[nodiscard]] std::string histogram(const ObjectiveResult& result);

/// A probe through time: median and P5 to P95 of all runs, the worst run, the bound, the faults.
[[nodiscard]] std::string series_chart(const Report& report, const SteadyStateResult& result);

/// A chart for each probe that changed in `run`, with its own faults and means.
[[nodiscard]] std::string run_charts(const Report& report, const RunOutcome& run);

/// A chart of the offered and the useful work for each role of `run`.
[[nodiscard]] std::string work_charts(const RunOutcome& run);

/// Faults, phases and recovery of one run.
[[nodiscard]] std::string timeline(const RunOutcome& run);

/// A link to the runbook of the check's alert, in `findings_part`.
[[nodiscard]] std::string alert_anchor(health::Check check);

/// Every finding of `run` with its alert, and the runbooks of these.
[[nodiscard]] std::string findings_part(const RunOutcome& run);

/// The picture of the worst seed's cluster, with a slider for the time.
[[nodiscard]] std::string cluster_part(const Report& report);

/// What live runs measured, and which faults have no live form.
[[nodiscard]] std::string live_part(const Report& report);

}  // namespace hearth::drill
