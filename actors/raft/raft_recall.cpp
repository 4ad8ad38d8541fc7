// Whether our disk still is what it was. A replica that starts again neither votes nor acknowledges
// before a peer has said what it has seen of it: a disk that has less has lost something, and what
// it promised must not be promised again. Terms compare the durable hard state, so a log that was
// rightly replaced in a later term is no loss.
//
// A disk may also have more than the group: what a recovery or a restore has given up. Such a
// replica keeps its log as it is, and takes no part. The peer that shows this may be stolen, so
// its word is never stored, and counts only while it is connected.

#include "actors/raft/raft_machine.hpp"

#include <algorithm>
#include <string>

namespace hearth::replication {

void RaftMachine::ask_all() {
  for (const auto& peer : peers_) {
    send(peer.member.node, RecallRequest{});
  }
}

void RaftMachine::refute(const NodeId& by, Instant now) {
  refuted_by_ = by;
  if (role_ != RaftRole::follower) {
    follow(term(), {}, now);
  }
}

/// Whether a log with this entry lacks one that is committed here. Terms never fall along a log,
/// which also tells something about the entries that are trimmed.
bool RaftMachine::contradicts(Index index, Term term) const {
  return index < log_.base().index ? term > log_.base().term
                                   : index <= commit_ && !log_.matches(index, term);
}

bool RaftMachine::contradicts(const Append& append) const {
  return contradicts(append.prev_index, append.prev_term) ||
         std::ranges::any_of(append.entries, [this](const Entry& entry) {
           return contradicts(entry.index, entry.term);
         });
}

/// A snapshot beyond our log has no entry to compare, and would replace all that a recovery lost.
/// A voter has matched the group's log since, however far the terms have risen.
bool RaftMachine::contradicts(const Snapshot& snapshot) const {
  return contradicts(snapshot.id.index, snapshot.id.term) ||
         (log_.last_index() > 0 && predates_recovery(log_.last_term(), snapshot.id.term) &&
          !snapshot.configuration.is_voter(self_));
}

void RaftMachine::on(const Message& message, const RecallRequest&, Instant) {
  const auto* peer = find(message.from);
  send(message.from, peer == nullptr ? RecallReply{} : peer->seen);
}

void RaftMachine::on(const Message&, const RecallReply& reply, Instant) {
  if (recalled_) {
    return;
  }
  const bool lost = recovered_.term < reply.term ||
                    (recovered_.term == reply.term && recovered_.index < reply.index);
  if (lost) {
    return stop(ErrorCode::log_lost, "a peer has seen term " + std::to_string(reply.term) +
                                         ", index " + std::to_string(reply.index) +
                                         " of this replica; its disk has term " +
                                         std::to_string(recovered_.term) + ", index " +
                                         std::to_string(recovered_.index) +
                                         ": let it join again under a new node id, as a learner");
  }
  recalled_ = true;
}

}  // namespace hearth::replication
