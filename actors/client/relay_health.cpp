#include "actors/client/relay_health.hpp"

#include <algorithm>

namespace hearth::client {
namespace {

/// Users do not notice less extra latency than this, so it is no reason to change super-peers.
constexpr Millis detour_least{40};
/// How long a request to move away holds. A super-peer repeats it every minute, up to 30 s late.
constexpr Millis leave_life{100'000};

}  // namespace

void RelayHealth::forget(const NodeId& super_peer) {
  leaving_.erase(super_peer);
  reports_.erase(super_peer);
}

void RelayHealth::expire(Instant now) {
  std::erase_if(leaving_, [now](const auto& each) { return now - each.second >= leave_life; });
}

bool RelayHealth::is_silent(const NodeId& super_peer) const {
  const auto found = reports_.find(super_peer);
  return found != reports_.end() && found->second.is_silent;
}

bool RelayHealth::is_leaving(const NodeId& super_peer) const {
  const auto found = reports_.find(super_peer);
  return leaving_.contains(super_peer) || (found != reports_.end() && found->second.is_late);
}

std::vector<const PeerInfo*> RelayHealth::usable(const std::vector<NodeId>& named,
                                                 const SuperPeersUp& up) const {
  std::vector<const PeerInfo*> healthy;
  std::vector<const PeerInfo*> avoided;
  for (const auto& id : named) {
    if (const auto found = up.find(id); found != up.end()) {
      (is_avoided(id) ? avoided : healthy).push_back(&found->second);
    }
  }
  return healthy.empty() ? avoided : healthy;
}

Millis RelayHealth::round_trip(const PeerInfo& super_peer) const {
  const auto found = reports_.find(super_peer.node);
  const bool is_measured = found != reports_.end() && found->second.session == super_peer.session;
  return is_measured ? found->second.round_trip : super_peer.round_trip;
}

bool RelayHealth::is_worth_moving(const PeerInfo& from, const PeerInfo& to) const {
  return round_trip(from) - round_trip(to) >= std::max(round_trip(to), detour_least);
}

bool share_a_region(const seal::NodeList& nodes, const NodeId& one, const NodeId& other) {
  const auto* first = nodes.find(one);
  const auto* second = nodes.find(other);
  return first != nullptr && second != nullptr && first->region == second->region;
}

bool is_a_detour(const PeerInfo& via, const std::vector<const PeerInfo*>& others) {
  return std::ranges::any_of(others, [&via](const PeerInfo* each) {
    return via.round_trip >= std::max(4 * each->round_trip, detour_least);
  });
}

}  // namespace hearth::client
