#pragma once

#include "sim/drill/plan.hpp"
#include "sim/drill/profile.hpp"
#include "sim/world/world.hpp"

#include <cstdint>

namespace hearth::sim {

/// The world in which `drill` is played.
[[nodiscard]] WorldOptions options_of(const drill::Drill& drill, std::uint64_t seed,
                                      const drill::Profile& profile);

}  // namespace hearth::sim
