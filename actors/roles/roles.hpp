#pragma once
// What each role consists of, said once: a process and the simulator both build their nodes of
// these, and differ in ports only. The other roles have a header each. None of them includes a
// machine, so that their users are not compiled again when its state changes.

#include "actors/runtime/clock.hpp"
#include "actors/runtime/wiring.hpp"
#include "messages/seal/identity.hpp"
#include "messages/seal/node_list.hpp"

#include <caf/actor.hpp>

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace hearth {

namespace client {
struct UiAnswer;
}

/// The groups of accounts that a cluster begins with: more than it has regions, so that leaders
/// spread evenly and a group can move alone.
inline constexpr std::uint32_t groups_founded = 16;

/// Who a node is in its cluster.
struct Membership {
  seal::Identity self;
  seal::NodeList nodes;
  std::string region;  ///< Of the node list, or for homes and clients the one to prefer.
  /// The directories that the groups of accounts began with. Who is none of them joins.
  std::vector<NodeId> founders;
  std::uint32_t groups = groups_founded;  ///< That there are, from group 0 on.
  /// That an account may use of super-peers in a month, if its operator says nothing else; 0: no
  /// limit.
  std::uint64_t quota_bytes = 0;
};

/// A machine's way to its node and back; see `node_actor`.
template <class Command>
struct MachineDoor {
  std::function<void(Command)> command;
  std::function<void(caf::actor)> spawned;
};

[[nodiscard]] NodeActor client_actor(const Membership& member, MachineDoor<client::UiAnswer> door);

}  // namespace hearth
