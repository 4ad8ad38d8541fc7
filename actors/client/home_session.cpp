#include "actors/client/home_session.hpp"

#include "messages/base/probe.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/home/sealed_request.hpp"
#include "messages/home/trust_messages.hpp"
#include "messages/link/frame.hpp"
#include "messages/relay/relay_messages.hpp"
#include "messages/seal/identity.hpp"

#include <algorithm>
#include <utility>

namespace hearth::client {

namespace {

constexpr Millis phase_patience{3000};
constexpr Millis rest_first{100};
constexpr Millis rest_most{2000};
constexpr Millis session_ask_budget{3000};
constexpr Millis renewal_period{1000};
constexpr Millis standby_renewal{2000};
/// By then a home that has lost its primary is attached to another of that region.
constexpr Millis stand_in_renewal{5000};
/// A ticket's new primary gets at least this long to connect before the tunnel takes the standby.
constexpr Millis primary_patience{500};
/// By then a home no longer names a super-peer whose old connection has died.
constexpr Millis return_patience{6000};
/// How long a returning tunnel waits for a moment without questions. A busy gateway has none.
constexpr Millis pause_patience = return_patience + Millis{2000};
/// A tunnel swings this often at most between a near super-peer that refuses it and the next.
constexpr Millis return_period{60'000};
/// Longer than films. One that is longer yet goes on with another ticket after a short break.
constexpr std::chrono::hours stream_longest{6};

Header header_to(const NodeId& self, const NodeId& node, const char* actor) {
  Header header;
  header.from = {self, "client"};
  header.to = {node, actor};
  return header;
}

Result<directory::TicketIssued> ticket_in(const Answered& input) {
  return input.answer ? unpack<directory::TicketIssued>(input.answer.value())
                      : input.answer.error();
}

}  // namespace

HomeSession::HomeSession(NodeId self, PublicKeys home_keys, NewNumber new_number)
    : self_(self),
      home_(seal::node_id_of(home_keys.signing)),
      keys_(home_keys),
      new_number_(std::move(new_number)) {}

void HomeSession::enter(Phase phase, Instant now) {
  phase_ = phase;
  phase_since_ = now;
}

void HomeSession::rest(Instant now) {
  rest_until_ = now + std::min(rest_most, rest_first * (1U << std::min(failures_, 5U)));
  ++failures_;
  pending_ = 0;
  renewing_ = false;
  attach_due_ = false;
  enter(Phase::resting, now);
}

void HomeSession::advance(const std::optional<NodeId>& directory, const SuperPeersUp& super_peers,
                          bool is_at_rest, Instant now, ClientEffects& effects) {
  keeps_ticket_ = !is_at_rest || now < streams_until_;
  health_.expire(now);
  if (phase_ == Phase::up) {
    renew(super_peers, now, effects);
    if (directory) {
      renew_at_directory(*directory, now, effects);
    }
    return;
  }
  if (phase_ != Phase::resting && now - phase_since_ > phase_patience) {
    denied_ = denied_ || phase_ == Phase::wants_ticket;
    rest(now);
  }
  if ((phase_ == Phase::opening || phase_ == Phase::attaching) && health_.is_silent(via_) &&
      std::ranges::any_of(usable(super_peers),
                          [this](const auto* each) { return !health_.is_silent(each->node); })) {
    rest(now);
  }
  if (phase_ == Phase::resting && now >= rest_until_ && attached()) {
    const bool asks = needs_ticket(directory.has_value(), super_peers, now);
    denied_ = false;
    enter(asks ? Phase::wants_ticket : Phase::wants_super_peer, now);
  }
  if (phase_ == Phase::wants_ticket && pending_ == 0 && directory) {
    pending_ = ask_ticket(*directory, effects);
  }
  if (phase_ == Phase::wants_super_peer) {
    open_tunnel(super_peers, now, effects);
  }
  if (phase_ == Phase::attaching && std::exchange(attach_due_, false)) {
    effects.link.emplace_back(AttachTunnel{via_, via_session_, tunnel_, home_, keys_, true});
  }
}

Instant HomeSession::wake_at() const {
  switch (phase_) {
    case Phase::up:
      return pending_ == 0 && keeps_ticket_ ? std::max(renewal_due_, renew_at_) : Instant::max();
    case Phase::resting: return attached() ? rest_until_ : Instant::max();
    default: return phase_since_ + phase_patience + Millis{1};
  }
}

/// What was refused, failed twice, or failed and names nobody in contact, may name super-peers that
/// the home has left. But where no directory gives another one, it is tried for as long as it
/// lasts.
bool HomeSession::needs_ticket(bool has_directory, const SuperPeersUp& super_peers,
                               Instant now) const {
  if (ticket_.bytes.empty() || ticket_.has_expired(now)) {
    return true;
  }
  if (move_ && move_->has_begun && super_peers.contains(move_->to)) {
    return false;  // It has just taken this ticket, and the directory may have died with the other.
  }
  const bool stranded = usable(super_peers).empty();
  if (denied_ && !refused_ && !stranded) {
    return false;  // the next time it is asked again
  }
  return has_directory && (refused_ || failures_ >= (stranded ? 1U : 2U) || now >= renewal_due_);
}

std::uint64_t HomeSession::ask_ticket(const NodeId& to, ClientEffects& effects) {
  const auto token = new_number_();
  effects.asks.push_back({token, to, session_ask_budget, link::TrafficClass::command,
                          pack(header_to(self_, to, "accounts"), directory::RequestTicket{home_})});
  return token;
}

/// After a rest the ticket has expired, and the home's next one cannot come through a silent
/// super-peer. The tunnel stays meanwhile: should no directory answer, it is the only way left.
void HomeSession::renew_at_directory(const NodeId& directory, Instant now, ClientEffects& effects) {
  const bool outlasts_a_move = !ticket_.has_expired(now + phase_patience);
  if (is_cut_off() && !outlasts_a_move && directory_token_ == 0 && now >= directory_due_) {
    HEARTH_PROBE(true, "client: a directory renews the ticket of a silent tunnel");
    directory_due_ = now + renewal_period;
    directory_token_ = ask_ticket(directory, effects);
  }
}

void HomeSession::open_tunnel(const SuperPeersUp& super_peers, Instant now,
                              ClientEffects& effects) {
  const auto candidates = usable(super_peers);
  if (candidates.empty()) {
    return;
  }
  // After a failure the next one of the ticket has its turn.
  const auto move = std::exchange(move_, std::nullopt);
  const auto target = std::find_if(candidates.begin(), candidates.end(), [&](const auto* each) {
    return move && move->has_begun && each->node == move->to;
  });
  const auto& super_peer =
      target != candidates.end() ? **target : *candidates[failures_ % candidates.size()];
  // Only a ticket from the home, not one from a directory, names its preferred super-peer first.
  if (is_a_detour(super_peer, candidates)) {
    renewal_due_ = std::min<Instant>(renewal_due_, now + standby_renewal);
  } else if (failures_ > 0) {
    renewal_due_ = std::min<Instant>(renewal_due_, now + stand_in_renewal);
  }
  via_ = super_peer.node;
  via_session_ = super_peer.session;
  tunnel_ = new_number_();
  renewing_ = false;
  pending_ = new_number_();
  effects.asks.push_back(
      {pending_, via_, session_ask_budget, link::TrafficClass::command,
       pack(header_to(self_, via_, "relay"), relay::OpenTunnel{home_, tunnel_, ticket_.bytes})});
  enter(Phase::opening, now);
}

/// A call to a super-peer that does not have the home again may only delay that home.
void HomeSession::add_wanted(const SuperPeersUp& up, std::set<NodeId>& super_peers) const {
  const bool is_early = !attached() || phase_ == Phase::resting || phase_ == Phase::wants_ticket;
  for (const auto& id : ticket_.super_peers) {
    const bool is_useful = !is_early || up.contains(id) || std::ranges::count(attached_, id) > 0;
    if (phase_ == Phase::up ? keeps_ticket_ : is_useful) {
      super_peers.insert(id);
    }
  }
  if (phase_ == Phase::opening || phase_ == Phase::attaching || phase_ == Phase::up) {
    super_peers.insert(via_);
  }
  if (peer_ && peer_->tunnelled) {
    super_peers.insert(peer_via_);
  }
}

void HomeSession::take_ticket(Bytes ticket, Instant now) {
  if (!ticket_.replace(std::move(ticket), home_, now)) {
    rest(now);
    return;
  }
  renewal_due_ = now + limits::ticket_renewal;
  presented_.clear();
  refused_ = false;
}

bool HomeSession::answered(const Answered& input, Instant now) {
  if (move_ && input.token != 0 && input.token == move_->token) {
    move_->token = 0;
    move_->has_answered = input.answer.ok();
    return true;
  }
  if (input.token != 0 && input.token == quota_token_) {
    is_over_quota_ = !input.answer && input.answer.error().code == ErrorCode::quota_exceeded;
    return true;
  }
  if (input.token != 0 && input.token == directory_token_) {
    directory_token_ = 0;
    auto issued = ticket_in(input);
    if (issued && is_cut_off()) {  // Otherwise the home's own ticket is the better one.
      take_ticket(std::move(issued.value().ticket), now);
    }
    return true;
  }
  if (input.token == 0 || input.token != pending_) {
    return false;
  }
  pending_ = 0;
  if (phase_ == Phase::opening) {
    on_tunnel_opened(input, now);
    return true;
  }
  const bool was_renewal = std::exchange(renewing_, false);
  HEARTH_PROBE(was_renewal && !input.answer, "client: a renewal of a ticket fails");
  auto issued = ticket_in(input);
  if (issued) {
    take_ticket(std::move(issued.value().ticket), now);
    if (phase_ == Phase::wants_ticket) {
      enter(Phase::wants_super_peer, now);
    }
  } else if (!was_renewal) {
    denied_ = true;
    refusal_ = issued.error().code;
    rest(now);
  }
  return true;
}

void HomeSession::on_tunnel_opened(const Answered& input, Instant now) {
  if (!input.answer) {
    HEARTH_PROBE(true, "client: a tunnel is refused");
    refused_ = true;
    refusal_ = input.answer.error().code;
    rest(now);
    // The fault is that super-peer's alone, and the ticket's other one may be about to connect.
    if (refusal_ == ErrorCode::clock_wrong && ticket_.super_peers.size() > 1) {
      rest_until_ = std::min<Instant>(rest_until_, now + primary_patience);
    }
    return;
  }
  presented_[via_] = now;
  attach_due_ = true;
  enter(Phase::attaching, now);
}

void HomeSession::dial(const seal::Endpoint& endpoint, ClientEffects& effects) {
  lan_port_ = endpoint.port;
  effects.link.emplace_back(DialHome{keys_, endpoint});
}

void HomeSession::peer_up(const PeerInfo& peer) {
  peer_ = peer;
  stream_last_ = 0;
  is_over_quota_ = false;
  if (!peer.tunnelled) {
    return;  // The search for a tunnel goes on.
  }
  move_.reset();
  phase_ = Phase::up;
  peer_via_ = via_;
  HEARTH_PROBE(pending_ != 0, "client: a session is up before its answer");
  pending_ = 0;  // what was asked for on the way here is no longer needed
  attach_due_ = false;
  failures_ = 0;
  refusal_ = ErrorCode::none;
}

void HomeSession::peer_down(const PeerDown& down, Instant now) {
  health_.forget(down.node);
  if (peer_ && peer_->session == down.session) {
    peer_.reset();
    if (phase_ == Phase::up) {  // Otherwise the tunnel that replaces it is on its way.
      rest(now);
      rest_until_ = move_ && move_->has_begun ? now : rest_until_;  // A move needs no pause.
    }
  } else if (phase_ == Phase::attaching && (down.node == home_ || via_session_ == down.session)) {
    HEARTH_PROBE(true, "client: a tunnel breaks under the handshake");
    rest(now);  // of the home: the tunnel that we ordered has failed
  }
}

void HomeSession::renew(const SuperPeersUp& super_peers, Instant now, ClientEffects& effects) {
  std::erase_if(presented_, [&](const auto& entry) { return !super_peers.contains(entry.first); });
  if (!keeps_ticket_) {
    return;
  }
  // A ticket from the moment when the home had just started names no standby to fail over to.
  if (ticket_.super_peers.size() == 1 && attached_.size() > 1) {
    renewal_due_ = std::min<Instant>(renewal_due_, ticket_.since + standby_renewal);
  }
  if (pending_ == 0 && now >= renewal_due_ && now >= renew_at_) {
    renewing_ = true;
    renew_at_ = now + renewal_period;
    pending_ = new_number_();
    effects.asks.push_back({pending_, home_, session_ask_budget, link::TrafficClass::command,
                            pack(header_to(self_, home_, "home"), home::RenewTicket{})});
  }
  if (ticket_.has_expired(now)) {
    return;
  }
  for (const auto& id : ticket_.super_peers) {
    const auto found = super_peers.find(id);
    if (found != super_peers.end() && presented_.emplace(id, now).second) {
      effects.asks.push_back(
          {new_number_(), id, session_ask_budget, link::TrafficClass::command,
           pack(header_to(self_, id, "relay"), relay::PresentTicket{home_, ticket_.bytes})});
      quota_token_ = id == via_ ? effects.asks.back().token : quota_token_;
    }
  }
}

/// A distant super-peer is not blamed, because the long way there is as likely to be slow.
void HomeSession::blame(const NodeId& super_peer, const SuperPeersUp& super_peers,
                        ClientEffects& effects) {
  const auto blamed = super_peers.find(super_peer);
  if (blamed == super_peers.end() || is_a_detour(blamed->second, usable(super_peers))) {
    return;
  }
  effects.asks.push_back({new_number_(), super_peer, session_ask_budget,
                          link::TrafficClass::command,
                          pack(header_to(self_, super_peer, "relay"),
                               relay::PresentTicket{home_, ticket_.bytes, true})});
}

void HomeSession::expect_new_super_peer(Instant now) {
  if (phase_ == Phase::up) {
    renewal_due_ = std::min(renewal_due_, now);
  }
}

bool HomeSession::has_returned(const PeerInfo& nearer, const SuperPeersUp& super_peers,
                               Instant now) const {
  const auto via = super_peers.find(via_);
  const bool was_away = nearer.session > peer_->session || nearer.node == left_for_silence_;
  return (was_away || now >= return_due_) && via != super_peers.end() &&
         health_.is_worth_moving(via->second, nearer);
}

void HomeSession::reroute(const SuperPeersUp& super_peers, bool is_quiet, Instant now,
                          ClientEffects& effects) {
  if (phase_ != Phase::up || (move_ && move_->has_begun)) {
    return;
  }
  const bool flees = health_.is_silent(via_);
  const auto candidates = usable(super_peers);
  const auto* best = candidates.empty() ? nullptr : candidates.front();
  const bool awaits_primary = best != nullptr && now - ticket_.since < primary_patience &&
                              !super_peers.contains(ticket_.super_peers.front());
  const bool must_leave = health_.is_leaving(via_) || (!ticket_.names(via_) && !awaits_primary);
  if (best != nullptr && must_leave && !health_.is_avoided(best->node) &&
      !ticket_.has_expired(now)) {
    // The old session serves until the new one is proven, which then displaces it at both ends.
    HEARTH_PROBE(true, "client: a tunnel leaves a draining super-peer");
    open_tunnel(super_peers, now, effects);
    return;
  }
  if (best == nullptr || best->node == via_ || health_.is_silent(best->node) ||
      ticket_.has_expired(now) || (!flees && !has_returned(*best, super_peers, now))) {
    move_.reset();
    return;
  }
  if (!move_ || move_->to != best->node) {
    // Only an answer, to this or just now from a directory, shows that our own line is up.
    const bool is_fresh = now < directory_due_ && directory_due_ <= ticket_.since + renewal_period;
    move_ = Move{best->node, now, new_number_(), flees && is_fresh, false};
    effects.asks.push_back(
        {move_->token, best->node, session_ask_budget, link::TrafficClass::command,
         pack(header_to(self_, best->node, "relay"), relay::PresentTicket{home_, ticket_.bytes})});
    if (!flees) {
      renewal_due_ = std::min<Instant>(renewal_due_, now + return_patience);
    }
  }
  // A newer ticket shows that the home is attached there again.
  const bool may_return = (ticket_.since > move_->since || ticket_.adds(best->node)) &&
                          (is_quiet || now - move_->since >= pause_patience);
  if (!move_->has_answered || !(flees || may_return)) {
    return;
  }
  HEARTH_PROBE(flees, "client: a tunnel leaves a silent super-peer");
  move_->has_begun = true;
  left_for_silence_ = flees ? via_ : NodeId{};
  return_due_ = now + return_period;
  if (flees || is_quiet) {
    effects.link.emplace_back(DropPeer{home_, peer_->session});
  } else {
    open_tunnel(super_peers, now, effects);
  }
}

std::vector<const PeerInfo*> HomeSession::for_streams(const SuperPeersUp& super_peers,
                                                      const seal::NodeList& nodes) const {
  auto candidates = usable(super_peers);
  std::stable_partition(candidates.begin(), candidates.end(),
                        [this](const auto* super_peer) { return super_peer->node == via_; });
  // Where super-peers join by token, one that came after the tunnel is there to relieve its region.
  // The tunnel may be in another one, on the standby, if that connected before the home's primary.
  std::stable_partition(candidates.begin(), candidates.end(), [&](const auto* super_peer) {
    return nodes.revision > 0 && super_peer->session > peer_->session &&
           (super_peer->node == ticket_.super_peers.front() ||
            share_a_region(nodes, super_peer->node, via_));
  });
  return candidates;
}

std::vector<link::DataPlace> HomeSession::parking_places(const SuperPeersUp& super_peers,
                                                         const seal::NodeList& nodes) const {
  std::vector<link::DataPlace> places;
  if (!peer_ || is_in_lan() || !keeps_ticket_) {
    return places;
  }
  for (const auto* super_peer : for_streams(super_peers, nodes)) {
    const auto* listed = nodes.find(super_peer->node);
    if (listed != nullptr && !health_.is_avoided(super_peer->node)) {
      places.push_back({listed->data, seal::data_key(super_peer->exported)});
    }
  }
  return places;
}

Result<StreamPlan> HomeSession::plan(const PlanStream& question, const SuperPeersUp& super_peers,
                                     const seal::NodeList& nodes, Instant now) {
  if (!peer_) {
    return Error{ErrorCode::home_offline, "no session with the home"};
  }
  const auto& watched = question.once_lost;
  if (watched && super_peers.contains(*watched) && !health_.is_avoided(*watched)) {
    return Error{ErrorCode::unreachable, "the watched super-peer still answers"};
  }
  streams_until_ = now + stream_longest;
  if (is_in_lan()) {  // However slow this path is, there is no other.
    const home::DirectAddress address{home::PathKind::lan, {peer_->source, lan_port_}};
    return seal_plan(question.request, {{address.endpoint}, direct_key()},
                     {{}, stream_longest, 0, address});
  }
  if (ticket_.has_expired(now)) {
    HEARTH_PROBE(true, "client: a stream waits for a ticket");
    return Error{ErrorCode::ticket_invalid, "the home gives another ticket first"};
  }
  const auto candidates = for_streams(super_peers, nodes);
  if (candidates.empty()) {
    HEARTH_PROBE(true, "client: a stream finds no super-peer");
    return Error{ErrorCode::unreachable, "no super-peer of the home is connected"};
  }
  std::vector<NodeId> ids(candidates.size());
  std::ranges::transform(candidates, ids.begin(), &PeerInfo::node);
  const auto route = relays_.choose(std::move(ids), question, now);
  const auto& super_peer = super_peers.at(route.super_peer);
  if (question.attempt >= candidates.size()) {
    HEARTH_PROBE(true, "client: a stream has tried every super-peer of its ticket");
    renewal_due_ = std::min(renewal_due_, now);  // the home may be at others by now
  }
  const auto* listed = nodes.find(super_peer.node);
  if (listed == nullptr) {
    return Error{ErrorCode::unreachable, "super-peer is not in the node list"};
  }
  return seal_plan(question.request, {listed->data, seal::data_key(super_peer.exported)}, route);
}

StreamPlan HomeSession::seal_plan(const home::StreamRequest& request, link::DataPlace place,
                                  const StreamRoute& route) {
  seal::StreamContext context{peer_->exported, peer_->handshake_hash, ++stream_last_};
  auto sealed = home::seal_request(context, request);
  return StreamPlan{std::move(place.endpoints),
                    place.key,
                    home_,
                    route.direct ? Bytes{} : ticket_.bytes,
                    std::move(sealed.bytes),
                    std::move(context),
                    std::move(sealed.grants),
                    request,
                    route};
}

}  // namespace hearth::client
