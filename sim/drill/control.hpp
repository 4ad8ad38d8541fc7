#pragma once
// What shows that a drill can fail: its negative control, and objectives that the end of the fault
// cannot meet by itself. docs/drills/format.md describes both.

#include "sim/drill/outcome.hpp"
#include "sim/drill/plan.hpp"

#include <string>
#include <vector>

namespace hearth::drill {

/// The drill that the control describes. It has the same workload, steady state and objectives,
/// lasts at least as long, and has no control itself. Precondition: `drill.control`.
[[nodiscard]] Drill control_of(const Drill& drill);

/// All that `Control::fails` may name in this drill.
[[nodiscard]] std::vector<std::string> possible_failures(const Drill& drill);

/// Whether the run failed by `what`, one of `possible_failures`. A probe counts only if it kept
/// its bound until the first fault, and then missed the recovery objective.
[[nodiscard]] bool fails_by(const Drill& drill, const RunOutcome& outcome, const std::string& what);

/// Says why `rto` can be met without any failover. Empty if it cannot, or if no redundancy could
/// mask the faults: they are beyond tolerance, over at once, or hit a household.
[[nodiscard]] std::string why_rto_is_too_long(const Drill& drill);

}  // namespace hearth::drill
