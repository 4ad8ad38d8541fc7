#pragma once

#include "sim/run/drill_run.hpp"

namespace hearth::sim {

/// Lets the `promtool` on PATH evaluate the shipped alerting rules over the run's scrapes, and
/// fills the outcome's `alerts`. They stay unknown if the run has no scrapes, or if promtool fails.
[[nodiscard]] DrillRun with_alerts(DrillRun run);

}  // namespace hearth::sim
