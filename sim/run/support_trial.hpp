#pragma once

#include "sim/run/town.hpp"

namespace hearth::sim {

/// It stands for the seven days of suspension, which no run lasts.
inline constexpr Millis erasure_wait{20'000};

/// An operator looks a household up, sets its quota, suspends it and erases it, each at a drawn
/// directory, while directories crash. Every directory must then have each change once in its
/// history (P1) and the name in no row (P4), and the home must still trust its household (P6).
/// Call it last, when the checkers are dismissed.
void try_support(Town& town);

}  // namespace hearth::sim
