#pragma once

#include "actors/replication/group_replica.hpp"
#include "actors/runtime/step.hpp"

#include <map>

namespace hearth::replication {

/// DirectoryHealth pools what the Raft groups of one node know about slow networks and disks. All
/// groups share those, but an idle group writes nothing and would notice a slow disk only when a
/// user waits. The node calls `learn_from` for every group, then `inform` for each. It is pure.
class DirectoryHealth {
 public:
  /// How long Raft leadership is not transferred to a peer after its disk or network was seen slow.
  static constexpr Millis avoid_peer_for{30'000};
  /// How long this directory hands off Raft leadership after its own disk or network was seen slow.
  static constexpr Millis avoid_self_for{1000};

  void take(const PeerHealth& line) { lines_[line.node] = line; }
  /// Drops the latency data of a directory that has disconnected. Returns whether there was any.
  bool forget(const NodeId& node) { return lines_.erase(node) > 0; }
  /// Whether most connected directories report this one as slow. It cannot detect that itself, as
  /// from its side a slow link of its own looks the same as a slow network.
  [[nodiscard]] bool is_found_late() const;

  void learn_from(const NodeId& self, const RaftMachine& raft, Instant now);
  void inform(GroupReplica& replica) const;

 private:
  std::map<NodeId, PeerHealth> lines_;
  std::map<NodeId, Instant> avoided_until_;
};

}  // namespace hearth::replication
