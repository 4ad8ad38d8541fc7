#pragma once

#include "actors/replication/group_replica.hpp"
#include "actors/runtime/step.hpp"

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

  void take(const PeerHealth& line) { lines_[line.node] = line; }
  /// The connection to `node` is lost. Returns whether its round trip was known.
  bool forget(const NodeId& node) { return lines_.erase(node) > 0; }
  /// Whether most of the other directories find this one late. It cannot tell that by itself,
  /// because to it, all of them are delayed, as they are when the whole network is slow.
  [[nodiscard]] bool is_found_late() const;

  void learn_from(const NodeId& self, const RaftMachine& raft, Instant now);
  void inform(GroupReplica& replica) const;

 private:
  std::map<NodeId, PeerHealth> lines_;
  std::map<NodeId, Instant> avoided_until_;
};

}  // namespace hearth::replication
