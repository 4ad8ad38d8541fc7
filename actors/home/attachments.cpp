#include "actors/home/attachments.hpp"

#include "actors/runtime/placement.hpp"
#include "messages/link/features.hpp"
#include "messages/seal/ticket.hpp"

#include <algorithm>

namespace hearth::home {

void Attachments::up(const PeerInfo& peer, Instant now) {
  up_.insert_or_assign(peer.node, peer);
  // An overloaded super-peer counts as busy even if it reports a low load.
  const bool is_overloaded = (peer.features & link::sign_of_overload) != 0;
  const auto load = is_overloaded ? std::max(peer.load, SuperPeerChoice::load_busy) : peer.load;
  choice_.met(peer.node, peer.round_trip, load, now);
}

void Attachments::down(const PeerDown& peer) {
  const auto found = up_.find(peer.node);
  if (found != up_.end() && found->second.session == peer.session) {
    up_.erase(found);
  }
  std::erase_if(attached_, [&](const auto& entry) { return entry.second == peer.session; });
}

bool Attachments::accepted(const NodeId& super_peer) {
  const auto peer = up_.find(super_peer);
  if (peer == up_.end()) {
    return false;
  }
  attached_[super_peer] = peer->second.session;
  if (peer->second.load < link::load_crowded) {
    choice_.open(super_peer);
  }
  return true;
}

bool Attachments::refused(const NodeId& super_peer, ErrorCode why, Instant now) {
  if (why != ErrorCode::stopping && why != ErrorCode::limit_reached &&
      why != ErrorCode::clock_wrong) {
    return false;
  }
  paused_until_[super_peer] = now + refused_pause;
  return true;
}

std::vector<NodeId> Attachments::review(Instant now) {
  choice_.review([this](const NodeId& id) { return up_.contains(id); },
                 [this](const NodeId& id) { return attached_.contains(id); }, now);
  std::erase_if(paused_until_, [now](const auto& each) { return each.second <= now; });
  std::vector<NodeId> ready;
  for (const auto& [id, peer] : up_) {
    if (!paused_until_.contains(id)) {
      ready.push_back(id);
    }
  }
  return ready;
}

void Attachments::connect(bool is_account_closed, std::vector<LinkOrder>& orders) {
  auto wanted = is_account_closed ? std::vector<NodeId>{} : choice_.connected();
  const auto before = std::exchange(dialled_, std::move(wanted));
  move_connections(before, dialled_, orders);
}

bool Attachments::is_wanted_at(const NodeId& super_peer) const {
  const auto attached = attached_.find(super_peer);
  return choice_.is_chosen(super_peer) &&
         (attached == attached_.end() || attached->second != up_.at(super_peer).session);
}

bool Attachments::has_enough() const {
  const auto stays = [this](const auto& each) {
    return choice_.is_chosen(each.first) && !choice_.is_being_left(each.first);
  };
  return std::cmp_greater_equal(std::ranges::count_if(up_, stays), SuperPeerChoice::wanted);
}

std::vector<NodeId> Attachments::for_ticket() const {
  std::vector<NodeId> named;
  for (const auto& id : choice_.nearest_first()) {
    if (attached_.contains(id) && (!choice_.is_being_left(id) || named.empty()) &&
        named.size() < limits::super_peers_per_ticket_max) {
      named.push_back(id);
    }
  }
  return named;
}

HomeParking::SuperPeers Attachments::for_parking(const seal::NodeList& nodes) const {
  HomeParking::SuperPeers places;
  for (const auto& id : choice_.chosen()) {
    const auto* listed = nodes.find(id);
    const auto peer = up_.find(id);
    if (listed != nullptr && peer != up_.end() && attached_.contains(id) &&
        !choice_.is_being_left(id)) {
      places.emplace_back(id, link::DataPlace{listed->data, seal::data_key(peer->second.exported)});
    }
  }
  return places;
}

}  // namespace hearth::home
