#pragma once

#include "actors/relay/relay_ports.hpp"
#include "actors/roles/roles.hpp"

namespace hearth {

/// Returns the actor that relays between clients and homes. `clock` must outlive the actor.
[[nodiscard]] NodeActor super_peer_actor(const Membership& member, const WallClock& clock,
                                         MachineDoor<relay::RelayCommand> door,
                                         const relay::RelayLimits& limits = {});

}  // namespace hearth
