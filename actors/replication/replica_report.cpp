#include "actors/replication/replica_report.hpp"

#include <algorithm>
#include <limits>

namespace hearth::replication {

namespace {

std::uint32_t milliseconds(Instant::duration since) {
  const auto count = std::chrono::duration_cast<Millis>(since).count();
  return static_cast<std::uint32_t>(
      std::clamp<Millis::rep>(count, 0, std::numeric_limits<std::uint32_t>::max()));
}

}  // namespace

ReplicaDescribed describe(GroupId group, const GroupReplica& replica, Instant now) {
  const auto& raft = replica.raft();
  const auto& log = raft.log();
  ReplicaDescribed described;
  described.group = group;
  described.role = raft.role();
  described.term = raft.term();
  described.leader = raft.leader();
  described.first_index = log.base().index + 1;
  described.last_index = log.last_index();
  described.last_term = log.last_term();
  described.committed = raft.committed();
  described.applied = raft.last_applied();
  described.log_bytes = log.bytes();
  described.members_index = log.configuration_index();
  described.members = log.configuration();
  described.recalled = raft.recalled();
  described.is_copy = replica.is_copy();
  described.knows_erasure = true;
  described.snapshot_staged = raft.staged().next;
  described.snapshot_chunks = raft.staged().chunks;
  if (raft.role() == RaftRole::leader) {
    for (const auto& peer : raft.peers()) {
      // Answers to heartbeats do not count while the group cannot commit for want of this peer.
      const auto match = peer.progress.match();
      const bool holds_up = std::max(match, raft.committed()) < peer.awaited;
      const auto since = holds_up ? std::min(peer.heard_at, peer.awaited_since) : peer.heard_at;
      described.followers.push_back({peer.member.node, match, milliseconds(now - since)});
    }
  }
  return described;
}

}  // namespace hearth::replication
