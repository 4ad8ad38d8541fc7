#include "actors/replication/directory_health.hpp"

#include <algorithm>

namespace hearth::replication {

bool DirectoryHealth::is_found_late() const {
  const auto says_so = [](const auto& each) { return each.second.finds_us_late; };
  return 2 * std::ranges::count_if(lines_, says_so) > std::ssize(lines_);
}

void DirectoryHealth::learn_from(const NodeId& self, const RaftMachine& raft, Instant now) {
  std::erase_if(avoided_until_, [now](const auto& each) { return each.second <= now; });
  const bool is_late = is_found_late();
  if (raft.is_disk_slow(now) || is_late) {
    avoided_until_[self] = now + avoid_self_for;
  }
  for (const auto& [node, line] : lines_) {
    if (line.is_late) {
      avoided_until_[node] = now + avoid_peer_for;
    }
  }
  for (const auto& peer : raft.peers()) {
    // If most peers find us slow, give no leadership to a peer that does not: it shares our slow
    // network, and would hand leadership back.
    const auto line = lines_.find(peer.member.node);
    if (is_late && (line == lines_.end() || !line->second.finds_us_late)) {
      auto& until = avoided_until_[peer.member.node];
      until = std::max<Instant>(until, now + avoid_self_for);
    }
    if (peer.lagged_at && now < *peer.lagged_at + avoid_peer_for) {
      auto& until = avoided_until_[peer.member.node];
      until = std::max<Instant>(until, *peer.lagged_at + avoid_peer_for);
    }
  }
}

void DirectoryHealth::inform(GroupReplica& replica) const {
  Millis longest{0};
  Millis longest_timely{0};
  std::size_t timely = 1;
  for (const auto& peer : replica.raft().peers()) {
    const auto known = lines_.find(peer.member.node);
    if (peer.member.votes && known != lines_.end()) {
      const auto& line = known->second;
      longest = std::max(longest, line.round_trip);
      if (!line.is_late && !avoided_until_.contains(line.node)) {
        longest_timely = std::max(longest_timely, line.round_trip);
        timely += line.is_silent ? 0 : 1;
      }
    }
  }
  // The election timeout ignores slow voters' round trips while the other voters are a majority.
  const bool are_enough = 2 * timely > replica.raft().log().configuration().voters();
  replica.set_round_trip(are_enough ? longest_timely : longest);
  for (const auto& [node, until] : avoided_until_) {
    replica.avoid(node, until);
  }
}

}  // namespace hearth::replication
