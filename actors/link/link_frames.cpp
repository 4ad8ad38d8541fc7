// LinkMachine: what peers say.

#include "actors/link/authorization.hpp"
#include "actors/link/link_machine.hpp"
#include "messages/base/probe.hpp"
#include "messages/edge/edge_messages.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/envelope/header.hpp"
#include "messages/seal/edge_permit.hpp"

#include <utility>

namespace hearth::link {
namespace {

bool has_several_super_peers(const seal::NodeList& list) {
  return std::ranges::count(list.nodes, Role::super_peer, &seal::ListedNode::role) > 1;
}

/// An edge connects as a client, and only its permit tells it from a gateway.
bool introduces_edge(const Envelope& request, const NodeId& from, const seal::NodeList& nodes) {
  const auto told = unpack<edge::IntroduceEdge>(request);
  return told && seal::verify_edge_permit(told.value().permit, from, nodes);
}

}  // namespace

void LinkMachine::received(std::uint64_t connection, BytesView bytes, const LinkTime& at) {
  if (auto* session = sessions_.find(connection)) {
    if (session->sent == 0 && sessions_.strangers().contains(connection)) {
      return take_hello(*session, session->merge.from_own(bytes), at);
    }
    return take(*session, session->merge.from_own(bytes), at);
  }
  for (const auto& copy : spares_.received(connection, bytes, at)) {
    auto* session = sessions_.find(copy.session);
    if (session == nullptr || session->paused) {
      continue;
    }
    if (const auto fresh = session->merge.from_copy(copy.offset, copy.bytes); !fresh.empty()) {
      HEARTH_PROBE(true, "link: a copy overtakes its session's connection");
      take(*session, fresh, at);
    }
  }
}

void LinkMachine::take_hello(LinkSession& stranger, BytesView bytes, const LinkTime& at) {
  const auto number = stranger.number;
  stranger.channel.defer_hello(defer_hello_ != nullptr);
  take(stranger, bytes, at);
  const auto* session = sessions_.find(number);
  const auto role = session == nullptr ? std::nullopt : session->channel.waiting_caller();
  if (!role) {
    return;
  }
  hellos_.set_rivalled(self_.role == Role::super_peer && has_several_super_peers(nodes_));
  if (const auto after = hellos_.add({number, *role, session->source, session->called}, at.now)) {
    send_away(number, *after, at);
  }
  serve_hellos(at);
}

void LinkMachine::serve_hellos(const LinkTime& at) {
  while (const auto turn = hellos_.next(at.now)) {
    auto* session = sessions_.find(turn->connection);
    auto work = session == nullptr ? nullptr : session->channel.take_hello();
    if (work && turn->return_after) {
      send_away(turn->connection, *turn->return_after, at);
    } else if (work) {
      work->connection = turn->connection;
      hellos_.on_begun(at.now);
      defer_hello_(std::move(work));
    }
  }
}

void LinkMachine::send_away(std::uint64_t number, Millis return_after, const LinkTime& at) {
  count(LinkCount::shed);
  outputs_.emplace_back(Rejected{Rejection::crowded});
  if (auto* session = sessions_.find(number); session->via) {
    sender_.transmit(*session, encode_refusal(return_after));
  } else {
    outputs_.emplace_back(CloseConnection{number, encode_refusal(return_after)});
  }
  forget(number, true, at);
}

/// A detour would lead to the same server.
void LinkMachine::on_sent_away(const LinkSession& session, Millis return_after,
                               const LinkTime& at) {
  if (session.expected) {
    // A home in use comes early, because its clients need some seconds more.
    const auto* server = nodes_.find(*session.expected);
    const bool is_awaited = self_.role == Role::home && !idle_.state().is_unused &&
                            server != nullptr && server->role == Role::super_peer &&
                            has_several_super_peers(nodes_);
    const auto wait = std::min(return_after, limits_.return_after_max) / (is_awaited ? 2 : 1);
    plan_.refused(*session.expected, at.now + wait);
    if (self_.role == Role::home) {
      outputs_.emplace_back(PeerBusy{*session.expected, wait});
    }
  }
  detours_.remove(session.number);
  drop(session.number, at);
}

void LinkMachine::hello_answered(HelloWork& work, const LinkTime& at) {
  hellos_.on_answered(at.now);
  serve_hellos(at);
  auto* session = sessions_.find(work.connection);
  if (session == nullptr) {
    return;
  }
  Bytes out;
  if (!session->channel.answer_hello(work, out)) {
    return reject(work.connection, Rejection::handshake, at);
  }
  session->spoke = at.now;
  sender_.transmit(*session, std::move(out));
}

void LinkMachine::written(std::uint64_t connection, std::size_t unsent, const LinkTime& at) {
  auto* session = sessions_.find(connection);
  if (session == nullptr) {
    return spares_.written(connection, unsent);
  }
  sender_.on_written(*session, unsent, at.now);
}

void LinkMachine::take(LinkSession& session, BytesView bytes, const LinkTime& at) {
  session.heard = at.now;
  session.awaits_keep_alive = false;
  session.channel.feed(bytes);
  drain(session.number, at);
}

void LinkMachine::drain(std::uint64_t number, const LinkTime& at) {
  // Any event may end the session: look it up anew for each.
  for (auto* session = sessions_.find(number); session != nullptr && !session->waiting;
       session = sessions_.find(number)) {
    Bytes out;
    const auto event = session->channel.next(at, out);
    if (!out.empty()) {  // of the handshake: frames leave another way
      session->spoke = at.now;
      sender_.transmit(*session, std::move(out));
    }
    if (!event) {
      return;
    }
    if (const auto* failed = std::get_if<ChannelFailed>(&*event)) {
      reject(number, failed->reason, at);
    } else if (const auto* proven = std::get_if<PeerProven>(&*event)) {
      on_proven(number, *proven, at);
    } else if (const auto* refused = std::get_if<CallRefused>(&*event)) {
      on_sent_away(*session, refused->return_after, at);
    } else if (std::holds_alternative<ListRequested>(*event)) {
      // It stays a stranger, with a stranger's deadline.
      sender_.transmit(*session, gossip_.download());
    } else {
      on_frame(*session, std::get<FrameReceived>(*event), at);
      reject_if_flooded(number, at);
    }
  }
}

/// A wire stops reading for us, a tunnel cannot: whoever goes on asking there must go.
void LinkMachine::reject_if_flooded(std::uint64_t number, const LinkTime& at) {
  const auto* session = sessions_.find(number);
  if (session != nullptr && session->backlog() > limits_.backlog_max) {
    reject(number, Rejection::backlog, at);
  }
}

void LinkMachine::on_frame(LinkSession& session, const FrameReceived& frame, const LinkTime& at) {
  const auto& header = frame.header;
  const bool is_message = header.kind == FrameKind::request || header.kind == FrameKind::answer ||
                          header.kind == FrameKind::tell || header.kind == FrameKind::node_list;
  const bool has_body = is_message || header.kind == FrameKind::tunnel ||
                        header.kind == FrameKind::duplicate || header.kind == FrameKind::wake ||
                        header.kind == FrameKind::detour ||
                        header.kind == FrameKind::list_version || header.kind == FrameKind::time;
  if ((header.flags != 0 && !is_message) || (!has_body && !frame.body.empty())) {
    reject(session.number, Rejection::malformed, at);
    return;
  }
  switch (header.kind) {
    case FrameKind::failure:
      on_answer(session, header.correlation,
                Error{header.error, std::string(explanation_of(header.error))}, at.now);
      break;
    case FrameKind::ping: on_ping(session, header.correlation); break;
    case FrameKind::pong: on_pong(session, header, at); break;
    case FrameKind::beat: on_beat(session, at); break;
    case FrameKind::wake: on_wake(session, frame.body, at); break;
    case FrameKind::detour: on_detour(session, frame, at); break;
    case FrameKind::tunnel: on_tunnel(session, header.correlation, frame.body, at); break;
    case FrameKind::tunnel_closed:
      on_tunnel_closed(TunnelEnd{session.number, header.correlation}, at);
      break;
    case FrameKind::duplicate: on_duplicate(session, frame, at); break;
    case FrameKind::list_version:
      if (gossip_.on_version(session.number, frame.body, header.correlation)) {
        send_gossip(at.now);
      } else {
        reject(session.number, Rejection::malformed, at);
      }
      break;
    case FrameKind::time_request:
    case FrameKind::time: on_time(session, frame, at); break;
    case FrameKind::copy:
    case FrameKind::introduction: reject(session.number, Rejection::malformed, at); break;
    default: on_message(session, frame, at);
  }
}

void LinkMachine::on_message(LinkSession& session, const FrameReceived& frame, const LinkTime& at) {
  const auto whole = session.reassembly.add(frame.header, frame.body);
  if (!whole) {
    reject(session.number,
           whole.error().code == ErrorCode::frame_oversized ? Rejection::oversized
                                                            : Rejection::malformed,
           at);
    return;
  }
  if (!whole.value()) {
    return;
  }
  const auto& header = whole.value()->header;
  if (header.kind == FrameKind::node_list) {
    // Another peer may have been quicker, or this one may trust a root that we do not.
    static_cast<void>(replace_nodes(whole.value()->body, at));
    return;
  }
  auto envelope = Envelope::from_bytes(whole.value()->body);
  if (!envelope) {
    reject(session.number, Rejection::malformed, at);
    return;
  }
  count(LinkCount::envelopes);
  if (header.kind == FrameKind::answer) {
    on_answer(session, header.correlation, std::move(envelope.value()), at.now);
    return;
  }
  if (const auto& peer = *session.peer;
      is_outdated(peer.features) && introduces_edge(envelope.value(), peer.node, nodes_)) {
    return reject_outdated(session.number, {peer.node, peer.role, at.wall}, at);
  }
  const auto verdict = judge(session, header.traffic, envelope.value());
  if (verdict.rejection) {
    reject(session.number, *verdict.rejection, at);
  } else if (header.kind == FrameKind::tell) {
    on_tell(session, verdict, header.traffic, std::move(envelope.value()), at.now);
  } else {
    on_request(session, verdict, header, std::move(envelope.value()), at.now);
  }
}

LinkMachine::Verdict LinkMachine::judge(const LinkSession& session, TrafficClass traffic,
                                        const Envelope& envelope) const {
  const auto header = header_of(envelope);
  if (!header && header.error().code == ErrorCode::version_unsupported) {
    return Verdict{{}, ErrorCode::version_unsupported, std::nullopt};
  }
  if (!header || header.value().to.node != self_.identity.id) {
    return Verdict{{}, ErrorCode::none, Rejection::malformed};
  }
  const auto& to = header.value().to.actor;
  const auto role = session.peer->role;
  if (header.value().from.node != session.peer->node || !may_use(role, traffic) ||
      !may_send(role, header.value().kind, to)) {
    return Verdict{{}, ErrorCode::none, Rejection::not_allowed};
  }
  if (actors_.count(to) == 0) {
    return Verdict{{}, ErrorCode::actor_unknown, std::nullopt};
  }
  return Verdict{to, ErrorCode::none, std::nullopt};
}

void LinkMachine::on_request(LinkSession& session, const Verdict& verdict,
                             const FrameHeader& header, Envelope envelope, Instant now) {
  if (verdict.refusal != ErrorCode::none) {
    refuse(session, header, verdict.refusal);
    return;
  }
  switch (session.inbound.admit(header, envelope.bytes().size(), now)) {
    case InboundTable::Admission::duplicate: return;  // the first copy will be answered
    case InboundTable::Admission::overloaded:
      refuse(session, header, ErrorCode::overloaded);
      return;
    case InboundTable::Admission::admitted: break;
  }
  const auto& peer = *session.peer;
  Delivered delivered;
  delivered.reply_to = ReplyTo{peer.node, session.number, header.correlation};
  delivered.from = peer.node;
  delivered.role = peer.role;
  delivered.session = session.number;
  delivered.envelope = std::move(envelope);
  outputs_.emplace_back(DeliverTo{verdict.actor, std::move(delivered)});
}

void LinkMachine::on_tell(LinkSession& session, const Verdict& verdict, TrafficClass traffic,
                          Envelope envelope, Instant now) {
  if (verdict.refusal != ErrorCode::none ||
      !session.inbound.admit_tell(traffic, envelope.bytes().size(), now)) {
    HEARTH_PROBE(true, "link: a tell is dropped");
    count(LinkCount::tells_dropped);
    return;
  }
  Delivered delivered;
  delivered.from = session.peer->node;
  delivered.role = session.peer->role;
  delivered.session = session.number;
  delivered.envelope = std::move(envelope);
  outputs_.emplace_back(DeliverTo{verdict.actor, std::move(delivered)});
}

void LinkMachine::on_answer(LinkSession& session, std::uint64_t correlation,
                            Result<Envelope> result, Instant now) {
  if (auto settled = requests_.settle(session.number, correlation, std::move(result))) {
    answer(std::move(*settled));
    pump(session.peer->node, now);
  }
}

void LinkMachine::refuse(LinkSession& session, const FrameHeader& header, ErrorCode why) {
  FrameHeader failure;
  failure.kind = FrameKind::failure;
  failure.traffic = header.traffic;
  failure.error = why;
  failure.correlation = header.correlation;
  sender_.send(session, OutFrame{failure, {}, {}});
}

void LinkMachine::on_time(LinkSession& session, const FrameReceived& frame, const LinkTime& at) {
  const auto round = frame.header.correlation;
  if (frame.header.kind == FrameKind::time) {
    const auto wall = time_sync_.read_answer(round, frame.body, at.now);
    if (wall && is_listed(session.peer->role)) {
      outputs_.emplace_back(PeerTime{session.number, *wall});
    }
  } else if (is_listed(self_.role) && is_clock_trusted_()) {
    sender_.send(session, TimeSync::answer(round, at.wall));
  }
}

void LinkMachine::on_ping(LinkSession& session, std::uint64_t correlation) {
  session.beats = session.beats && session.dialled;  // A home that pings is in use again.
  if (session.peer->role == Role::client) {  // Its own line may be quick, and its commands late.
    session.is_late = detector_.is_poorly_connected(session.heard);
  }
  sender_.on_ping(session, correlation);
}

void LinkMachine::on_pong(LinkSession& session, const FrameHeader& pong, const LinkTime& at) {
  const auto correlation = pong.correlation;
  if (const auto health = detector_.on_pong(session, pong, at.now)) {
    outputs_.emplace_back(*health);
  }
  if (session.asked == correlation) {
    return judge_twins(session, at);
  }
  sender_.on_pong(session, correlation);
}

void LinkMachine::on_duplicate(const LinkSession& session, const FrameReceived& frame,
                               const LinkTime& at) {
  if (auto outcome = twins_.on_duplicate(*session.peer, frame, at.now)) {
    outputs_.push_back(std::move(*outcome));
  }
  drop(session.number, at);
}

void LinkMachine::on_beat(LinkSession& session, const LinkTime& at) {
  if (self_.role == Role::super_peer && session.peer->role == Role::home) {
    session.beats = true;
    sender_.send_control(session, FrameKind::beat, 0);
  } else if (self_.role != Role::home || session.peer->role != Role::super_peer) {
    reject(session.number, Rejection::not_allowed, at);
  }
}

void LinkMachine::on_wake(const LinkSession& session, BytesView body, const LinkTime& at) {
  const auto home = NodeId::from(body);
  if (self_.role == Role::home && session.peer->role == Role::super_peer) {
    outputs_.emplace_back(AccountChanging{});
  } else if (self_.role == Role::super_peer && session.peer->role == Role::directory && home) {
    if (const auto* to = sessions_.of_peer(*home); to != nullptr && to->peer->role == Role::home) {
      send_wake(*home, {});
    }
  } else {
    reject(session.number, Rejection::not_allowed, at);
  }
}

void LinkMachine::on_tunnel(LinkSession& session, std::uint64_t tunnel, BytesView bytes,
                            const LinkTime& at) {
  const TunnelEnd end{session.number, tunnel};
  const auto* route = tunnels_.find(end);
  if (route == nullptr) {
    sender_.say_closed(end);
    return;
  }
  if (!route->opposite) {
    received(route->inner, bytes, at);
    return;
  }
  const auto out = *route->opposite;
  auto* next = sessions_.find(out.session);
  // However many tunnels there are: together they must not cost the session that carries them.
  const bool is_detour = next != nullptr && next->peer->role == Role::directory;
  const auto backlog_max = is_detour ? limits_.backlog_low : limits_.backlog_max / 2;
  if (next == nullptr || next->backlog() > backlog_max || !tunnels_.queue(out, bytes.size())) {
    count(LinkCount::tunnels_overflowed);
    close_tunnel(end);
    return;
  }
  sender_.send(*next, tunnel_frame(FrameKind::tunnel, out.tunnel, bytes));
}

void LinkMachine::on_tunnel_closed(const TunnelEnd& end, const LinkTime& at) {
  const auto route = tunnels_.remove(end);
  if (!route) {
    return;
  }
  if (route->opposite) {
    sender_.say_closed(*route->opposite);
  } else {
    forget(route->inner, false, at);
  }
}

void LinkMachine::close_tunnel(const TunnelEnd& end) {
  if (const auto route = tunnels_.remove(end)) {
    sender_.say_closed(end);
    sender_.say_closed(*route->opposite);
  }
}

void LinkMachine::on_detour(LinkSession& session, const FrameReceived& frame, const LinkTime& at) {
  const TunnelEnd end{session.number, frame.header.correlation};
  const auto from = session.peer->role;
  const bool is_on_the_way = self_.role == Role::super_peer && from == Role::home;
  if (!is_on_the_way && (self_.role != Role::directory || from != Role::super_peer)) {
    return reject(session.number, Rejection::not_allowed, at);
  }
  if (is_on_the_way ? !pass_detour_on(end, frame.body)
                    : !accept_detour(end, session.peer->node, at)) {
    sender_.say_closed(end);
  }
}

bool LinkMachine::pass_detour_on(const TunnelEnd& end, BytesView directory_id) {
  const auto id = NodeId::from(directory_id);
  if (!id || !DetourPolicy::admits(end, tunnels_)) {
    return false;
  }
  auto* directory = sessions_.of_peer(*id);
  const auto tunnel = sessions_.take_number();
  if (directory == nullptr || !detours_.may_forward_to(*directory) ||
      !tunnels_.bridge(end, {directory->number, tunnel})) {
    return false;
  }
  sender_.send(*directory, tunnel_frame(FrameKind::detour, tunnel, {}));
  return true;
}

/// All who come through one super-peer count as one source.
bool LinkMachine::accept_detour(const TunnelEnd& end, const NodeId& via, const LinkTime& at) {
  if (!tunnels_.attach(end, sessions_.next_number())) {
    return false;
  }
  sessions_.find(accepted("via-" + to_text(via).substr(0, 16), at))->via = end;
  return true;
}

}  // namespace hearth::link
