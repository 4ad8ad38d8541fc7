#pragma once
// What the samples of a run say: the one rule of recovery, for the simulator and for live clusters.

#include "sim/drill/outcome.hpp"
#include "sim/drill/reading.hpp"

#include <cstddef>
#include <functional>
#include <map>
#include <string>
#include <vector>

namespace hearth::drill {

/// Breach spans all violations of one bound after the first fault.
struct Breach {
  Millis detected{0};      ///< When the probe first left the bound.
  Millis until{0};         ///< The last bad observation made while the probe was outside the bound.
  bool recovered = false;  ///< Whether service was seen again after that.
};

/// Every probe that was measured, all through a run.
struct Sampled {
  std::map<std::string, std::vector<Sample>> by_probe;  ///< In the order of time.
  Millis every{1000};
  Millis end{0};                           ///< Of the run.
  std::map<std::size_t, Breach> breaches;  ///< By the index of the bound in the steady state.
  /// Set when the faults are over: `directory.success_ratio` over all their time.
  std::optional<Reading> commands_during_faults = {};
  std::optional<double> browsers_during_faults = {};  ///< The same of `edge.success_ratio`.
  Users users = {};
};

/// When the first fault strikes, or 0 without any.
[[nodiscard]] Millis first_fault(const Drill& drill);

/// Updates the breaches at the time `at` of the run. `read` gives a bound's probe over the bound's
/// window. Call it several times a second: the interval limits the precision of the recovery time.
void watch_bounds(const Drill& drill, Millis at,
                  const std::function<Reading(const SteadyState&)>& read, Sampled& sampled);

/// Fills the users, the RTO, how long commands waited, the probes with their three parts, the
/// faults as planned and the phases, and judges the outcome's findings.
///
/// The steady state is restored at the end of the last breach, however long a window remembers it.
/// It is never restored if a breach has not recovered, or less than `hold` is left of the run.
void judge_recovery(const Drill& drill, Sampled sampled, RunOutcome& outcome);

}  // namespace hearth::drill
