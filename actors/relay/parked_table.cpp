#include "actors/relay/parked_table.hpp"

#include "messages/base/invariant.hpp"

namespace hearth::relay {

bool ParkedTable::add(const NodeId& peer, ConnectionId id) {
  peer_by_connection_.emplace(id, peer);
  auto& entry = peers_[peer];
  entry.candidates.insert(id);
  return allowed_.contains(peer) && place(entry, id);
}

bool ParkedTable::place(Peer& peer, ConnectionId id) {
  if (peer.placed.size() >= per_peer_ || size_ >= in_all_) {
    return false;
  }
  peer.placed.insert(peer.candidates.extract(id));
  ++size_;
  return true;
}

void ParkedTable::remove(ConnectionId id) {
  const auto owner = peer_by_connection_.extract(id);
  if (owner.empty()) {
    return;
  }
  auto& peer = peers_.at(owner.mapped());
  size_ -= peer.placed.erase(id);
  peer.candidates.erase(id);
  if (peer.placed.empty() && peer.candidates.empty()) {
    peers_.erase(owner.mapped());
  }
  HEARTH_SLOW_INVARIANT(size_ == count_placed());
}

std::size_t ParkedTable::count_placed() const {
  std::size_t count = 0;
  for (const auto& [id, peer] : peers_) {
    count += peer.placed.size();
  }
  return count;
}

std::vector<ConnectionId> ParkedTable::allow(const NodeId& peer) {
  allowed_.insert(peer);
  std::vector<ConnectionId> placed;
  const auto found = peers_.find(peer);
  while (found != peers_.end() && !found->second.candidates.empty()) {
    const auto id = *found->second.candidates.begin();
    if (!place(found->second, id)) {
      break;
    }
    placed.push_back(id);
  }
  return placed;
}

std::vector<ConnectionId> ParkedTable::forbid(const NodeId& peer) {
  allowed_.erase(peer);
  const auto found = peers_.find(peer);
  if (found == peers_.end()) {
    return {};
  }
  return {found->second.placed.begin(), found->second.placed.end()};
}

std::size_t ParkedTable::count_of(const NodeId& peer) const {
  const auto found = peers_.find(peer);
  return found == peers_.end() ? 0 : found->second.placed.size();
}

}  // namespace hearth::relay
