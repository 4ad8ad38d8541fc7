#include "actors/replication/directory_health.hpp"

#include <algorithm>

namespace hearth::replication {

void DirectoryHealth::learn_from(const NodeId& self, const RaftMachine& raft, Instant now) {
  std::erase_if(avoided_until_, [now](const auto& each) { return each.second <= now; });
  if (raft.is_disk_slow(now)) {
    avoided_until_[self] = now + avoid_self_for;
  }
  for (const auto& peer : raft.peers()) {
    if (peer.lagged_at && now < *peer.lagged_at + avoid_peer_for) {
      auto& until = avoided_until_[peer.member.node];
      until = std::max<Instant>(until, *peer.lagged_at + avoid_peer_for);
    }
  }
}

void DirectoryHealth::inform(GroupReplica& replica) const {
  Millis longest{0};
  for (const auto& peer : replica.raft().peers()) {
    const auto known = round_trips_.find(peer.member.node);
    if (peer.member.votes && known != round_trips_.end()) {
      longest = std::max(longest, known->second);
    }
  }
  replica.set_round_trip(longest);
  for (const auto& [node, until] : avoided_until_) {
    replica.avoid(node, until);
  }
}

}  // namespace hearth::replication
