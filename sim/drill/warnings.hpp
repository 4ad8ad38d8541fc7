#pragma once

#include "sim/drill/plan.hpp"

#include <string>
#include <vector>

namespace hearth::drill {

/// Why the drill's figures may differ from those at a finer scale, with the remedy. Empty if its
/// scale is fine enough.
[[nodiscard]] std::string why_scale_is_coarse(const Drill& drill);

/// Lists the parts of a valid drill that can hold without testing anything, each with its remedy.
[[nodiscard]] std::vector<std::string> warnings_of(const Drill& drill);

}  // namespace hearth::drill
