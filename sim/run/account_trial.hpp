#pragma once
// Trials of the directories with commands that no checker follows. Call them when all has
// converged and the checkers are dismissed. Time passes, and a device may lose its keys.

#include "sim/run/town.hpp"

namespace hearth::sim {

/// Guessing codes, names and passwords is stopped (P3), and locks no owner out (P6).
void try_guessing(Town& town);
/// One address cannot open accounts or pairing offers without end (P3).
void try_flooding(Town& town);
/// A sign-up that is interrupted at any moment can be repeated, and gives one account (P1).
void try_interrupted_sign_ups(Town& town);

}  // namespace hearth::sim
