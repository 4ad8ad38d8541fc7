// HomeMachine: where it can be met.

#include "actors/home/home_machine.hpp"
#include "actors/runtime/answer_header.hpp"
#include "actors/runtime/placement.hpp"
#include "messages/base/limits.hpp"
#include "messages/base/probe.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/relay/relay_messages.hpp"
#include "messages/seal/random.hpp"
#include "messages/seal/ticket.hpp"

#include <utility>

namespace hearth::home {

namespace {

/// Of a super-peer that drains or is full, where no other takes the home.
constexpr Millis refused_pause{10'000};

}  // namespace

void HomeMachine::attach(const NodeId& super_peer, HomeEffects& effects) {
  const auto session = super_peers_up_.at(super_peer).session;
  const auto attached = attached_.find(super_peer);
  if (!choice_.is_chosen(super_peer) || trust_.certificate().empty() ||
      is_pending(Purpose::attachment, super_peer) ||
      (attached != attached_.end() && attached->second == session)) {
    return;
  }
  ask(Purpose::attachment, super_peer,
      pack(header_to(super_peer, "relay"), relay::AttachHome{trust_.certificate()}), effects);
}

void HomeMachine::on_attached(const NodeId& super_peer, HomeEffects& effects) {
  if (const auto peer = super_peers_up_.find(super_peer); peer != super_peers_up_.end()) {
    attached_[super_peer] = peer->second.session;
    if (peer->second.load < link::load_crowded) {
      choice_.open(super_peer);
    }
    connect_super_peers(effects);
  }
}

void HomeMachine::on_refused(const NodeId& super_peer, ErrorCode why, Instant now,
                             HomeEffects& effects) {
  if (why == ErrorCode::stopping || why == ErrorCode::limit_reached ||
      why == ErrorCode::clock_wrong) {
    attach_again_[super_peer] = now + refused_pause;
    close_super_peer(super_peer, now, effects);
  }
}

/// Others are dialled at once; it is left when they have the home.
void HomeMachine::close_super_peer(const NodeId& super_peer, Instant now, HomeEffects& effects) {
  HEARTH_PROBE(true, "home: a super-peer sends it elsewhere");
  choice_.close(super_peer, now);
  connect_super_peers(effects);
  wake_within(tick_busy, now, effects);
}

void HomeMachine::review_super_peers(Instant now, HomeEffects& effects) {
  choice_.review([this](const NodeId& id) { return super_peers_up_.contains(id); },
                 [this](const NodeId& id) { return attached_.contains(id); }, now);
  connect_super_peers(effects);
  std::erase_if(attach_again_, [now](const auto& each) { return each.second <= now; });
  for (const auto& [id, peer] : super_peers_up_) {
    if (!attach_again_.contains(id)) {
      attach(id, effects);
    }
  }
}

/// Nobody is to meet a home whose account is closed.
void HomeMachine::connect_super_peers(HomeEffects& effects) {
  auto wanted = trust_.chain().is_closed() ? std::vector<NodeId>{} : choice_.connected();
  const auto before = std::exchange(super_peers_kept_, std::move(wanted));
  move_connections(before, super_peers_kept_, effects.link);
}

void HomeMachine::wish_parking(Instant now, HomeEffects& effects) {
  HomeParking::SuperPeers super_peers;
  const auto clients = sessions_.all();
  for (const auto& id : clients.empty() ? std::vector<NodeId>{} : choice_.chosen()) {
    const auto* listed = config_.nodes.find(id);
    const auto peer = super_peers_up_.find(id);
    if (listed != nullptr && peer != super_peers_up_.end() && attached_.contains(id) &&
        (peer->second.features & link::feature_parking) != 0 && !choice_.is_being_left(id)) {
      super_peers.emplace_back(
          id, link::DataPlace{listed->data, seal::data_key(peer->second.exported)});
    }
  }
  for (auto& wish : parking_.changes(clients, super_peers, now)) {
    effects.commands.emplace_back(std::move(wish));
  }
}

/// Names one that it is leaving only where it can be met nowhere else.
Result<Envelope> HomeMachine::new_ticket(const Asker& asker, const Header& header, Instant now) {
  const auto time = time_.at(now);
  const auto keys = keys_of(asker.node);
  if (!time || !keys || attached_.empty()) {
    return Error{ErrorCode::home_offline, "home is attached to no super-peer"};
  }
  seal::Ticket ticket;
  ticket.issuer = config_.self.id;
  ticket.client = asker.node;
  ticket.client_exchange = keys->exchange;
  ticket.home = config_.self.id;
  for (const auto& id : choice_.nearest_first()) {
    if (attached_.contains(id) && (!choice_.is_being_left(id) || ticket.super_peers.empty()) &&
        ticket.super_peers.size() < limits::super_peers_per_ticket_max) {
      ticket.super_peers.push_back(id);
    }
  }
  ticket.not_before = *time;
  ticket.not_after = *time + limits::ticket_life;
  ticket.serial = seal::random_u64();
  return pack(answer_header(header),
              directory::TicketIssued{seal::sign_ticket(ticket, config_.self.signing_seed)});
}

}  // namespace hearth::home
