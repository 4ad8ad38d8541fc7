#include "actors/relay/relay_machine.hpp"

#include "actors/runtime/answer_header.hpp"
#include "actors/runtime/placement.hpp"
#include "messages/base/probe.hpp"
#include "messages/edge/edge_messages.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/link/features.hpp"
#include "messages/relay/relay_events.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace hearth::relay {
namespace {

constexpr std::uint32_t tick_timer = 1;
/// A ticket's end is acted upon within a second.
constexpr Millis tick_interval{500};

}  // namespace

RelayMachine::RelayMachine(NodeId self, seal::NodeList nodes, const WallClock& clock,
                           RelayLimits limits)
    : self_(self),
      admission_(self, nodes, clock),
      clock_(clock),
      limits_(limits),
      presence_(nodes, limits.presence_part.value_or(limits::presence_homes_max)),
      browsers_(limits.browsers),
      usage_(limits.bills) {}

Result<void> RelayMachine::recover(const storage::LogReader& log) {
  const auto snapshot = log.snapshot(stream);
  if (!snapshot) {
    return snapshot.error();
  }
  const auto take = [this](storage::Sequence number, BytesView record) -> Result<void> {
    const auto event = decode<RelayEvent>(record);
    if (!event) {
      return Error{ErrorCode::log_corrupt, "relay event: " + event.error().detail};
    }
    sequence_ = number;
    if (const auto* begun = std::get_if<EpochBegun>(&event.value())) {
      epoch_ = begun->epoch;
      draining_ = begun->draining;
    }
    return {};
  };
  if (snapshot.value()) {
    snapshot_at_ = snapshot.value()->sequence;
    if (auto taken = take(snapshot_at_, snapshot.value()->state); !taken) {
      return taken;
    }
  }
  const auto replayed = log.replay(stream, snapshot_at_, take);
  return replayed ? usage_.recover(log, stream) : replayed;
}

Header RelayMachine::header_to(const NodeId& node, const char* actor) const {
  return {.kind = MessageKind{},
          .from = {self_, name},
          .to = {node, actor},
          .request = {},
          .trace = {}};
}

void RelayMachine::ask(Pending pending, Ask request, Effects& out) {
  request.token = next_token_++;
  pending_.emplace(request.token, std::move(pending));
  out.asks.push_back(std::move(request));
}

RelayMachine::Effects RelayMachine::start(Instant /*now*/) {
  Effects out;
  ++epoch_;
  storage::Append append;
  append.stream = stream;
  append.records.push_back(encode(RelayEvent(EpochBegun{epoch_, draining_})));
  ++sequence_;
  snapshot_into(append);
  out.appends.push_back(std::move(append));
  for (const auto& directory : presence_.directories()) {
    out.link.emplace_back(Dial{directory});
  }
  tell_load(out);
  out.timers.push_back({tick_timer, tick_interval});
  return out;
}

RelayMachine::Effects RelayMachine::step(const TimerFired&, Instant now) {
  Effects out;
  out.timers.push_back({tick_timer, tick_interval});
  is_ejected_ = ejection_.holds(now);
  end_overdue(now, out);
  cut(browsers_.take_overdue(now), ErrorCode::unreachable, out);
  send_away(now, out);
  relieve(now, out);
  tell_load(out);
  report_presence(now, out);
  outdated_.release(now, out.replies);
  write_bills(out);  // also of streams that ended since the last tick
  tell_bills(now, out);
  ask_for_suspensions(now, out);
  return out;
}

/// Who issued a ticket or certificate that was taken may be struck: both end soon, or with their
/// session. What it said of accounts counts no more.
RelayMachine::Effects RelayMachine::step(const NodesListed& listed, Instant /*now*/) {
  Effects out;
  const auto before = presence_.directories();
  admission_.replace_nodes(listed.nodes);
  presence_.replace_nodes(listed.nodes);
  edges_.keep_permitted(listed.nodes, out.link);
  std::erase_if(closed_, [&listed](const auto& each) {
    return listed.nodes.find(each.second.said_by) == nullptr;
  });
  move_connections(before, presence_.directories(), out.link);
  return out;
}

// ---- sessions ----

RelayMachine::Effects RelayMachine::step(const PeerUp& up, Instant now) {
  Effects out;
  const auto& peer = up.peer;
  if (peer.tunnelled) {
    return out;
  }
  forget_session(peer.node, now, out);
  peers_[peer.node] = {.info = peer, .certified_until = {}, .account = {}, .tunnel_last = 0};
  if (peer.role == Role::directory) {
    presence_.directory_up(peer.node);
    report_presence(now, out);
  } else if (peer.role == Role::client || peer.role == Role::home) {
    out.commands.emplace_back(InstallKey{seal::data_key(peer.exported), peer.node, peer.role});
  }
  return out;
}

RelayMachine::Effects RelayMachine::step(const PeerDown& down, Instant now) {
  Effects out;
  const auto peer = peers_.find(down.node);
  if (peer != peers_.end() && peer->second.info.session == down.session) {
    forget_session(down.node, now, out);
  }
  return out;
}

void RelayMachine::forget_session(const NodeId& node, Instant now, Effects& out) {
  const auto at = peers_.find(node);
  if (at == peers_.end()) {
    return;
  }
  const auto& peer = at->second;
  if (peer.info.role == Role::directory) {
    presence_.directory_down(node);
    line_.lose(node);
  } else if (peer.info.role == Role::client || peer.info.role == Role::home) {
    out.commands.emplace_back(RemoveKey{seal::data_key(peer.info.exported).name});
  }
  note_departure(node, peer);
  if (draining_ && peer.info.role == Role::home) {
    // It still answers its browsers, also after it has called again and been turned away.
    browsers_.release_home(node);
  } else {
    // No ticket ends a browser's pair. The browser connects again, perhaps by another super-peer.
    browsers_.abandon(node, peer.certified_until.has_value());
  }
  cut(browsers_.take_overdue(now), ErrorCode::unreachable, out);
  outdated_.forget(node);
  edges_.forget(node, peer.info.session);
  // The link ends tunnels together with their session: only our own list is left to clear.
  for (auto own = standings_.lower_bound({node, NodeId{}});
       own != standings_.end() && own->first.client == node; ++own) {
    own->second.tunnels.clear();
  }
  for (const auto& client : peer.callers) {
    if (const auto standing = standings_.find({client, node}); standing != standings_.end()) {
      standing->second.tunnels.clear();
    }
  }
  peers_.erase(at);
}

void RelayMachine::note_departure(const NodeId& home, const Peer& peer) {
  if (peer.certified_until) {
    presence_.departed(home);
  }
}

const RelayMachine::Peer* RelayMachine::session_of(const Delivered& message) const {
  const auto peer = peers_.find(message.from);
  const bool same = peer != peers_.end() && peer->second.info.session == message.session;
  return same ? &peer->second : nullptr;
}

const RelayMachine::Peer* RelayMachine::attached(const NodeId& home) const {
  const auto peer = peers_.find(home);
  return peer != peers_.end() && peer->second.certified_until ? &peer->second : nullptr;
}

std::size_t RelayMachine::streams_of(const NodeId& node) const {
  const auto count = streams_by_node_.find(node);
  return count == streams_by_node_.end() ? 0 : count->second;
}

RelayCounts RelayMachine::counts() const {
  RelayCounts counts;
  for (const auto& [id, peer] : peers_) {
    if (peer.certified_until) {
      ++counts.homes;
      ++counts.homes_by_release[peer.info.features >> link::release_shift];
    }
    counts.clients += peer.info.role == Role::client && !edges_.has(id, peer.info.session) ? 1 : 0;
  }
  for (const auto& [parties, standing] : standings_) {
    counts.tunnels += standing.tunnels.size();
  }
  counts.outdated_homes = outdated_.size();
  counts.streams = pairs_.size();
  counts.bills = usage_.open_bills();
  counts.streams_cut = streams_cut_;
  counts.is_ejected = is_ejected_;
  counts.hears_late = line_.is_poor();
  counts.suspended_accounts = suspended_.accounts();
  return counts;
}

// ---- requests ----

RelayMachine::Effects RelayMachine::step(const Delivered& message, Instant now) {
  Effects out;
  const auto header = header_of(message.envelope);
  Result<void> done;
  if (!header) {
    done = header.error();
  } else if (session_of(message) == nullptr) {
    done = Error{ErrorCode::unreachable, "the session is over"};
  } else if (header.value().kind == AttachHome::kind) {
    if (outdated_.hold(message)) {
      return out;
    }
    done = attach(message);
    report_presence(now, out);
  } else if (header.value().kind == PresentTicket::kind) {
    done = present_ticket(message, now, out);
  } else if (header.value().kind == edge::IntroduceEdge::kind) {
    done = introduce_edge(message, now, out);
  } else if (header.value().kind == edge::VouchForPair::kind) {
    done = take_vouch(message, out);
  } else if (header.value().kind == edge::DescribeEdge::kind) {
    done = take_name(message);
    report_presence(now, out);
  } else if (header.value().kind == OpenTunnel::kind) {
    done = offer_tunnel(message, header.value(), now, out);
    if (done) {
      return out;  // Answered when the home has answered.
    }
  } else if (header.value().kind != edge::ListTroubles::kind) {
    done = Error{ErrorCode::message_malformed, "not for a relay"};
  }
  review_parking(message.from, now, out);
  if (!message.reply_to) {
    return out;
  }
  if (!done) {
    out.replies.push_back({*message.reply_to, done.error()});
    return out;
  }
  const bool is_about_edges = header.value().kind == edge::IntroduceEdge::kind ||
                              header.value().kind == edge::ListTroubles::kind;
  out.replies.push_back({*message.reply_to, is_about_edges
                                                ? edges_.answer(message.from, header.value(), now)
                                                : pack(answer_header(header.value()), Accepted{})});
  return out;
}

Result<void> RelayMachine::attach(const Delivered& message) {
  const auto request = unpack<AttachHome>(message.envelope);
  if (!request) {
    return request.error();
  }
  auto& peer = peers_.at(message.from);
  if (peer.info.role != Role::home) {
    return Error{ErrorCode::not_allowed, "only homes attach"};
  }
  if (link::is_outdated(peer.info.features)) {
    return outdated_.refuse(message.from);
  }
  if (draining_ && !peer.certified_until) {
    return Error{ErrorCode::stopping, "this super-peer drains: attach to another one"};
  }
  const auto certificate = admission_.check_certificate(request.value().certificate, peer.info);
  if (!certificate) {
    return certificate.error();
  }
  if (closed_.contains(certificate.value().account)) {
    return Error{ErrorCode::account_closed, "the home's account was deleted"};
  }
  if (!peer.certified_until && presence_.homes().size() >= limits_.homes) {
    return Error{ErrorCode::limit_reached, "homes of this super-peer"};
  }
  peer.certified_until = certificate.value().not_after;
  peer.account = certificate.value().account;
  presence_.arrived(message.from, peer.takes_name);
  return {};
}

Result<void> RelayMachine::present_ticket(const Delivered& message, Instant now, Effects& out) {
  const auto request = unpack<PresentTicket>(message.envelope);
  if (!request) {
    return request.error();
  }
  const auto& client = peers_.at(message.from).info;
  const auto standing = extend_standing(client, request.value().home, request.value().ticket, now);
  if (!standing) {
    return standing.error();
  }
  const auto* home = attached(request.value().home);
  if (home != nullptr && request.value().was_slow) {
    on_slow(message.from, home->account, now, out);
  }
  // The ticket stands either way. The refusal stops the client's small objects, which are free.
  return home != nullptr ? check_quota(*home) : Result<void>();
}

Result<void> RelayMachine::introduce_edge(const Delivered& message, Instant now, Effects& out) {
  const bool is_repeated = edges_.has(message.from, message.session);
  auto introduced = edges_.introduce(message, admission_.nodes(), now);
  if (introduced && unpack<edge::IntroduceEdge>(message.envelope).value().is_leaving) {
    release_edge(message.from, now, out);
  }
  if (introduced && is_repeated) {
    return draining_ || is_ejected_ ? Error{ErrorCode::stopping, {}} : introduced;
  }
  if (introduced) {
    const auto& peer = peers_.at(message.from).info;
    out.commands.emplace_back(
        InstallKey{seal::data_key(peer.exported), peer.node, peer.role, true});
  }
  return introduced;
}

Result<void> RelayMachine::take_vouch(const Delivered& message, Effects& out) {
  const auto request = unpack<edge::VouchForPair>(message.envelope);
  if (!request) {
    return request.error();
  }
  auto due = browsers_.vouch(request.value().pair, message.from);
  usage_.meter(due.account, due.bytes);
  cut(std::move(due.displaced), ErrorCode::limit_reached, out);
  return {};
}

Result<RelayMachine::Standing*> RelayMachine::extend_standing(const PeerInfo& client,
                                                              const NodeId& home, BytesView ticket,
                                                              Instant now) {
  if (client.role != Role::client) {
    return Error{ErrorCode::not_allowed, "only clients bring tickets"};
  }
  const auto* here = attached(home);
  const auto home_keys = here != nullptr ? std::optional(here->info.keys) : std::nullopt;
  const auto until = admission_.check_ticket(ticket, client, home, home_keys);
  if (!until) {
    return until.error();
  }
  if (const auto allowed = check_suspension(client, home); !allowed) {
    return allowed.error();
  }
  // The check tolerates clocks that differ; a standing never begins in its own past.
  const Instant ends = now + (until.value() - clock_.now());
  if (ends <= now) {
    HEARTH_PROBE(true, "relay: a ticket has ended");
    return Error{ErrorCode::ticket_invalid, "the ticket has ended"};
  }
  const ClientAndHome parties{client.node, home};
  if (!standings_.contains(parties)) {
    const auto first = standings_.lower_bound({client.node, NodeId{}});
    const auto past = std::find_if(first, standings_.end(), [&client](const auto& entry) {
      return entry.first.client != client.node;
    });
    if (static_cast<std::size_t>(std::distance(first, past)) >= limits_.standing_per_client) {
      return Error{ErrorCode::limit_reached, "homes of one client"};
    }
  }
  auto& standing = standings_[parties];
  standing.ends = std::max(standing.ends, ends);
  overdue_at_ = std::min(overdue_at_, standing.ends);
  return &standing;
}

// ---- tunnels ----

Result<void> RelayMachine::offer_tunnel(const Delivered& message, const Header& header, Instant now,
                                        Effects& out) {
  const auto request = unpack<OpenTunnel>(message.envelope);
  if (!request) {
    return request.error();
  }
  if (!message.reply_to) {
    return Error{ErrorCode::message_malformed, "a tunnel needs an answer"};
  }
  const auto& open = request.value();
  auto& client = peers_.at(message.from);
  const auto standing = extend_standing(client.info, open.home, open.ticket, now);
  if (!standing) {
    return standing.error();
  }
  if (open.tunnel <= client.tunnel_last) {
    return Error{ErrorCode::value_invalid, "the tunnel's number is not new in this session"};
  }
  client.tunnel_last = open.tunnel;
  if (is_ejected_) {
    tell_to_leave(message.from, client, now, out);  // The next tick would follow its first stream.
  }
  const auto* home = attached(open.home);
  if (home == nullptr) {
    return Error{ErrorCode::home_offline, "the home is not here"};
  }
  if (const auto allowed = check_quota(*home); !allowed) {
    return allowed.error();
  }
  TunnelOffer offer{.reply_to = *message.reply_to,
                    .request = header,
                    .parties = {message.from, open.home},
                    .tunnel = {message.session, open.tunnel, home->info.session},
                    .home_tunnel = next_tunnel_++};
  const OfferTunnel order{.tunnel = offer.home_tunnel, .client = message.from};
  ask(std::move(offer), {.to = open.home, .envelope = pack(header_to(open.home, "home"), order)},
      out);
  return {};
}

void RelayMachine::on(const TunnelOffer& offer, const Answered& answer, Instant now, Effects& out) {
  note_verdict(offer.parties, answer, now, out);
  const auto refuse = [&offer, &out](Error error) {
    out.replies.push_back({offer.reply_to, std::move(error)});
  };
  if (!answer.answer) {
    HEARTH_PROBE(true, "relay: a home takes no tunnel");
    return refuse({answer.answer.error().code, "the home took no tunnel"});
  }
  const auto& [client, home] = offer.parties;
  const auto* here = attached(home);
  const auto peer = peers_.find(client);
  const auto standing = standings_.find(offer.parties);
  if (here == nullptr || here->info.session != offer.tunnel.home_session) {
    HEARTH_PROBE(true, "relay: a home goes while it is offered a tunnel");
    return refuse({ErrorCode::home_offline, "the home has gone"});
  }
  if (peer == peers_.end() || peer->second.info.session != offer.tunnel.client_session ||
      standing == standings_.end()) {
    HEARTH_PROBE(true, "relay: a client goes while its tunnel is offered");
    return refuse({ErrorCode::ticket_invalid, "the ticket has ended"});
  }
  out.link.emplace_back(BridgeTunnel{.a = client,
                                     .a_session = offer.tunnel.client_session,
                                     .a_tunnel = offer.tunnel.client_tunnel,
                                     .b = home,
                                     .b_session = offer.tunnel.home_session,
                                     .b_tunnel = offer.home_tunnel});
  standing->second.tunnels.push_back(offer.tunnel);
  peers_.at(home).callers.insert(client);
  end_tunnels(offer.parties, standing->second, limits_.tunnels_per_standing, out);
  out.replies.push_back({offer.reply_to, pack(answer_header(offer.request), Accepted{})});
}

void RelayMachine::end_tunnels(const ClientAndHome& parties, Standing& standing, std::size_t keep,
                               Effects& out) {
  while (standing.tunnels.size() > keep) {
    const auto& tunnel = standing.tunnels.front();
    out.link.emplace_back(EndBridge{parties.client, tunnel.client_session, tunnel.client_tunnel});
    standing.tunnels.erase(standing.tunnels.begin());
  }
}

}  // namespace hearth::relay
