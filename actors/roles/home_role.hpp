#pragma once

#include "actors/home/home_ports.hpp"
#include "actors/home/reachability.hpp"
#include "actors/home/revocation_port.hpp"
#include "actors/roles/roles.hpp"

#include <functional>
#include <string>
#include <vector>

namespace hearth {

struct HomeSettings {
  std::string name;
  std::vector<std::string> media_folders;  ///< Absolute paths of the folders that the home serves.
  home::LibraryLimits library = {};
  Millis offline_grace = home::offline_grace_default;
  home::RevocationPort revocations = {};
};

/// Returns the actor that runs a `HomeMachine`. `clock` must outlive the actor.
[[nodiscard]] NodeActor home_actor(const Membership& member, HomeSettings settings,
                                   const WallClock& clock, MachineDoor<home::HomeCommand> door);

/// Called on the home's actor whenever its reachability has changed. Must not block.
using ReachabilityPort = std::function<void(const home::Reachability&)>;

/// Called on the home's actor for each request to browse, search or show items. Must not block.
using BrowsePort = std::function<void()>;

/// Returns a home's actor that also reports whether the home is reachable, and when it is browsed.
[[nodiscard]] NodeActor watched_home_actor(
    const Membership& member, HomeSettings settings, const WallClock& clock,
    MachineDoor<home::HomeCommand> door, ReachabilityPort report, BrowsePort browsed = [] {});

}  // namespace hearth
