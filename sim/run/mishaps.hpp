#pragma once

#include "sim/run/town.hpp"

namespace hearth::sim {

/// Plays one drawn story of mistakes or misuse, which judges its own outcome. It dismisses the
/// checkers, because nodes may change their keys. Call it last, when all has converged.
void try_a_mishap(Town& town);

}  // namespace hearth::sim
