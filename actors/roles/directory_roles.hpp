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
  std::optional<std::size_t> accounts_held = {};  ///< In place of that of `AccountGroup`.
  std::optional<std::size_t> presence_part = {};  ///< In place of that of `PresenceTable`.
  replication::GroupOptions group = {};
  directory::AvatarPort avatars = {};                    ///< Empty: the directory has no store.
  std::shared_ptr<directory::ServiceView> service = {};  ///< Empty: it stores no record.
};

/// The operator's way to a directory's replicas and back.
struct OperatorDoor {
  std::function<void(replication::OperatorReply)> answer;  ///< Must not block.
  std::function<void(caf::actor)> spawned;                 ///< Takes `OperatorRequest`.
  std::function<Millis()> clock_ahead;                     ///< See `PeerClocks::ahead`.
  /// Takes the telemetry of what this directory has committed as a leader. Must not block.
  std::function<void(TelemetryEvent)> emit = {};
  /// Is handed, for each group, a function that names its leader or zero, on any thread.
  std::function<void(std::function<NodeId()>)> watch_leader = {};
};

/// Works on passwords outside of the actors. Must not block; calls back from any thread, or not at
/// all when the node ends.
using PasswordPort =
    std::function<void(directory::DerivePassword, std::function<void(directory::PasswordDerived)>)>;

/// The replicas of a directory, and the accounts that they replicate. A founder forms the groups
/// with the others, where it has not been in any yet (see `founding_members`); who is none waits
/// until an operator adds it. `clock` outlives the actors.
[[nodiscard]] std::vector<NodeActor> directory_actors(const Membership& member,
                                                      const WallClock& clock, OperatorDoor door,
                                                      PasswordPort passwords,
                                                      const DirectorySettings& settings = {});

}  // namespace hearth
