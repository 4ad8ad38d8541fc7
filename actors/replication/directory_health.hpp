#pragma once

#include "actors/replication/group_replica.hpp"

#include <map>

namespace hearth::replication {

/// DirectoryHealth pools what the groups of one node know about lines and disks. All groups share
/// them, but an idle group writes nothing and would notice a slow disk only when a user waits for
/// it. The node calls `learn_from` for every group and then `inform` for each. Pure.
class DirectoryHealth {
 public:
  /// How long after a slow acknowledgement a directory is given no leadership.
  static constexpr Millis avoid_peer_for{30'000};
  /// How long after a slow sync this directory hands its leaderships over.
  static constexpr Millis avoid_self_for{1000};

  void set_round_trip(const NodeId& node, Millis round_trip) { round_trips_[node] = round_trip; }
  /// The connection to `node` is lost. Returns whether its round trip was known.
  bool forget(const NodeId& node) { return round_trips_.erase(node) > 0; }

  void learn_from(const NodeId& self, const RaftMachine& raft, Instant now);
  void inform(GroupReplica& replica) const;

 private:
  std::map<NodeId, Millis> round_trips_;
  std::map<NodeId, Instant> avoided_until_;
};

}  // namespace hearth::replication
