#pragma once

#include "sim/drill/outcome.hpp"
#include "sim/drill/plan.hpp"
#include "sim/drill/profile.hpp"
#include "sim/run/scrapes.hpp"
#include "sim/world/trace.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace hearth::sim {

/// Promises that a run is checked against: "P1" and so on.
[[nodiscard]] std::vector<std::string> checked_promises(const drill::Drill& drill);

struct DrillRun {
  drill::RunOutcome outcome;
  std::vector<std::uint64_t> trace_marks;  ///< `Trace::marks`.
  Scrapes scrapes;                         ///< Empty unless the drill asks about alerts.
};

/// Plays `drill` once. A pure function of the drill, the seed, the profile and this build.
/// Precondition: `drill.runnable()`.
[[nodiscard]] DrillRun run_drill(const drill::Drill& drill, std::uint64_t seed,
                                 const drill::Profile& profile = {},
                                 const Trace::Reader& reader = {}, std::uint64_t read_from = 0);

/// As `run_drill`, but it ends as soon as `drill::fails_by` holds for `failure`. The outcome of
/// such a run has only the probes, outages and violations up to then.
[[nodiscard]] drill::RunOutcome run_until_failure(const drill::Drill& drill, std::uint64_t seed,
                                                  const std::string& failure);

/// Plays `drill` for its duration, and counts the users' waits only from the time `from` on.
[[nodiscard]] drill::Users users_from(const drill::Drill& drill, std::uint64_t seed, Millis from);

}  // namespace hearth::sim
