#pragma once

#include "actors/directory/avatar_port.hpp"
#include "actors/directory/password_port.hpp"
#include "actors/directory/service_view.hpp"
#include "actors/replication/group_options.hpp"
#include "actors/replication/operator_desk.hpp"
#include "actors/roles/roles.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace hearth {

struct DirectorySettings {
  std::optional<std::size_t> accounts_held = {};  ///< Overrides the account cache's size.
  /// Overrides how many homes a super-peer lists per message. It must equal the super-peers' value.
  std::optional<std::size_t> presence_part = {};
  replication::GroupOptions group = {};
  directory::AvatarPort avatars = {};  ///< Object store access. Empty: no avatars.
  /// Holds the settings that the directories agree on, such as the monthly quota. May be null.
  std::shared_ptr<directory::ServiceView> service = {};
  /// Whether a key is a root key in force, and so may erase an account. It must not block.
  std::function<bool(const SigningKey&)> is_root = {};
  std::optional<Millis> erasure_wait = {};  ///< Overrides the suspension that an erasure needs.
};

/// The callbacks that connect the operator's commands to a directory's replicas.
struct OperatorDoor {
  std::function<void(replication::OperatorReply)> answer;  ///< Gets each reply. Must not block.
  std::function<void(caf::actor)> spawned;  ///< Is given the actor to send `OperatorRequest`s to.
  std::function<Millis()> clock_ahead;      ///< How far our clock is ahead of the peers' median.
  /// Receives a telemetry event for what this directory commits as a leader. Must not block.
  std::function<void(TelemetryEvent)> emit = {};
  /// Called for each Raft group with a thread-safe function that returns its leader, or zero.
  std::function<void(std::function<NodeId()>)> watch_leader = {};
};

/// Hashes passwords outside the actors. It must not block. It may call back from any thread, or
/// never if the node is stopping.
using PasswordPort =
    std::function<void(directory::DerivePassword, std::function<void(directory::PasswordDerived)>)>;

/// Returns a directory's actors: its Raft replicas and the accounts that they replicate. A founder
/// that is in no group yet forms the groups with the other founders (see `founding_members`). Any
/// other directory waits until an operator adds it. `clock` must outlive the actors.
[[nodiscard]] std::vector<NodeActor> directory_actors(const Membership& member,
                                                      const WallClock& clock, OperatorDoor door,
                                                      PasswordPort passwords,
                                                      const DirectorySettings& settings = {});

}  // namespace hearth
