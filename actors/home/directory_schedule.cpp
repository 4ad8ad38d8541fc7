#include "actors/home/directory_schedule.hpp"

namespace hearth::home {

void DirectorySchedule::down(const PeerDown& peer) {
  const auto found = up_.find(peer.node);
  if (found != up_.end() && found->second.session == peer.session) {
    up_.erase(found);
  }
}

bool DirectorySchedule::is_connected_without_detour() const {
  return std::ranges::any_of(up_, [](const auto& each) { return !each.second.tunnelled; });
}

std::optional<NodeId> DirectorySchedule::current() const {
  for (std::size_t i = 0; i < wanted_.size(); ++i) {
    if (const auto& id = wanted_[(turn_ + i) % wanted_.size()]; up_.contains(id)) {
      return id;
    }
  }
  return std::nullopt;
}

std::optional<NodeId> DirectorySchedule::nearest_passed_over() const {
  if (wanted_.empty() || !up_.contains(wanted_.front()) || current() == wanted_.front()) {
    return std::nullopt;
  }
  return wanted_.front();
}

/// Prefers the next directory, since one that is cut off from its Raft leaders misses revocations.
void DirectorySchedule::turn_from(const NodeId& directory) {
  if (const auto rank = rank_of(directory); rank < wanted_.size()) {
    turn_ = rank + 1;
  }
}

void DirectorySchedule::ask_at(Question question, Instant when) {
  (question == Question::chain ? chain_due_ : certificate_due_) = when;
}

void DirectorySchedule::chain_asked(bool is_idle, Instant now) {
  chain_due_ = now + (is_idle ? chain_period_idle : chain_period);
}

/// Backs off, so that ten thousand homes that are not enrolled yet cannot keep a directory busy.
void DirectorySchedule::failed(Question question, const NodeId& directory, ErrorCode why,
                               Instant now) {
  ask_at(question, now + std::min(retry_most, retry_first * (1U << std::min(failures_, 6U))));
  ++failures_;
  if (kind_of(why) == ErrorKind::transient) {
    turn_from(directory);
  }
}

std::size_t DirectorySchedule::rank_of(const NodeId& directory) const {
  return static_cast<std::size_t>(std::ranges::find(wanted_, directory) - wanted_.begin());
}

}  // namespace hearth::home
