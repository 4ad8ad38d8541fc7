#pragma once
// A scaled drill: each simulated household stands for `sim.scale` real ones, and the servers are as
// many as the real ones. docs/drills/scale.md says what that shows and what it hides.

#include "sim/drill/outcome.hpp"
#include "sim/drill/plan.hpp"
#include "sim/world/world.hpp"

#include <cstdint>

namespace hearth::sim {

/// Divides the servers' limits on what households may hold there.
void scale_limits(const drill::Drill& drill, NodeLimits& limits);

/// From now on, the servers need `scale` times as long for the households' work.
void scale_costs(World& world, std::uint32_t scale);

/// Multiplies the counts of users, homes, streams and calls.
void scale_counts(std::uint32_t scale, drill::RunOutcome& outcome);

}  // namespace hearth::sim
