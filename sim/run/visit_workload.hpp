#pragma once

#include "sim/run/people.hpp"

namespace hearth::sim {

/// Starts a visit with the real `VisitPolicy` on some client, and another when that has ended.
/// Devices of a LAN knock, change their addresses and are allowed; those that the policy admits ask
/// for anything. A breach of P13 is reported where the policy admits more than a model of the
/// promise does, or the home shows more than the chosen folders.
void keep_visiting(People& people);

}  // namespace hearth::sim
