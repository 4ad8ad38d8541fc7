// LinkMachine: what this node asks of it, through its actors and its timer.

#include "actors/link/link_machine.hpp"

#include "messages/envelope/header.hpp"
#include "messages/link/features.hpp"

#include <algorithm>
#include <utility>

namespace hearth::link {

namespace {

/// Deadlines of handshakes are kept this exactly.
constexpr Millis sweep_period{100};

}  // namespace

LinkMachine::LinkMachine(LinkOptions options)
    : self_(std::move(options.self)),
      nodes_(std::move(options.nodes)),
      gossip_(std::move(options.roots), std::move(options.signed_list), nodes_.version()),
      is_clock_trusted_(std::move(options.is_clock_trusted)),
      defer_hello_(std::move(options.defer_hello)),
      limits_(options.limits),
      plan_(options.seed, !is_listed(self_.role)) {
  self_.features |= (signed_list().empty() ? 0 : feature_node_lists) | std::uint64_t{self_.release}
                                                                           << release_shift;
  self_.binding = seal::bind_keys(self_.identity, self_.role);
}

void LinkMachine::ask(std::uint64_t asker, const Ask& ask, const LinkTime& at) {
  Question question;
  question.asker = asker;
  question.token = ask.token;
  question.to = ask.to;
  question.asked = at.now;
  question.deadline = at.now + std::min<Millis>(ask.budget, limits::request_budget_max);
  question.traffic = ask.traffic;
  question.envelope = ask.envelope;
  if (!ask.envelope) {
    answer({asker, ask.token, Error{ErrorCode::message_malformed, "a request without envelope"}});
    return;
  }
  if (ask.to != self_.identity.id && sessions_.of_peer(ask.to) == nullptr && !is_coming(ask.to)) {
    answer({asker, ask.token,
            Error{ErrorCode::unreachable, "no connection to node " + to_text(ask.to)}});
    return;
  }
  if (auto refused = requests_.add(std::move(question))) {
    answer(std::move(*refused));
    return;
  }
  if (auto* session = sessions_.of_peer(ask.to); session != nullptr) {
    keep_alive_.on_request(*session, at.now);
  }
  pump(ask.to, at.now);
}

void LinkMachine::pump(const NodeId& peer, Instant now) {
  if (peer == self_.identity.id) {
    return pump_own(now);
  }
  auto* session = sessions_.of_peer(peer);
  if (session == nullptr) {
    return;
  }
  while (auto departure = requests_.depart(peer, session->number, now)) {
    detector_.on_request(*session, *departure, now);
    session->outbox.push({departure->header, std::move(departure->envelope)});
  }
  sender_.flush(*session);
}

/// What actors of this node ask each other: with the same credit, and no wire between them.
void LinkMachine::pump_own(Instant now) {
  const auto& own = self_.identity.id;
  while (auto departure = requests_.depart(own, own_session, now)) {
    const auto correlation = departure->header.correlation;
    const auto header = header_of(departure->envelope);
    const bool is_known = header && actors_.count(header.value().to.actor) != 0;
    if (!is_known) {
      const Error unknown{ErrorCode::actor_unknown, "this node has no such actor"};
      if (auto settled = requests_.settle(own_session, correlation, unknown)) {
        answer(std::move(*settled));
      }
      continue;
    }
    outputs_.emplace_back(DeliverTo{header.value().to.actor,
                                    {ReplyTo{own, own_session, correlation}, own, self_.role,
                                     own_session, std::move(departure->envelope)}});
  }
}

bool LinkMachine::is_coming(const NodeId& peer) const {
  return plan_.wants(peer) || sessions_.expects(peer);
}

void LinkMachine::tell(const Tell& tell, const LinkTime&) {
  auto* session = sessions_.of_peer(tell.to);
  const bool vital = tell.traffic == TrafficClass::consensus;
  const std::size_t share = tell.traffic == TrafficClass::bulk ? 2 : 1;
  if (session == nullptr || !tell.envelope ||
      (!vital && session->backlog() > limits_.backlog_high / share)) {
    count(LinkCount::tells_dropped);
    return;
  }
  FrameHeader header;
  header.kind = FrameKind::tell;
  header.traffic = tell.traffic;
  sender_.send(*session, OutFrame{header, tell.envelope, {}});
}

void LinkMachine::reply(const Reply& reply, const LinkTime& at) {
  if (reply.to.node == self_.identity.id) {
    if (auto settled = requests_.settle(reply.to.session, reply.to.correlation, reply.answer)) {
      answer(std::move(*settled));
      pump_own(at.now);
    }
    return;
  }
  auto* session = sessions_.find(reply.to.session);
  if (session == nullptr || !session->peer || session->peer->node != reply.to.node) {
    return;
  }
  const auto traffic = session->inbound.finish(reply.to.correlation);
  if (!traffic) {
    return;
  }
  FrameHeader header;
  header.kind = FrameKind::failure;
  header.traffic = *traffic;
  header.correlation = reply.to.correlation;
  Envelope envelope;
  if (!reply.answer) {
    header.error = reply.answer.error().code;
  } else if (!reply.answer.value() ||
             session->backlog() + reply.answer.value().bytes().size() > limits_.backlog_max) {
    header.error = ErrorCode::overloaded;
  } else {
    header.kind = FrameKind::answer;
    envelope = reply.answer.value();
  }
  sender_.send(*session, OutFrame{header, std::move(envelope), {}});
}

void LinkMachine::answer(Settled settled) {
  outputs_.emplace_back(
      AnswerAsker{settled.asker, Answered{settled.token, std::move(settled.answer)}});
}

void LinkMachine::answer_all(std::vector<Settled> settled) {
  for (auto& one : settled) {
    answer(std::move(one));
  }
}

void LinkMachine::order(const LinkOrder& order, const LinkTime& at) {
  if (const auto* dial = std::get_if<Dial>(&order)) {
    if (nodes_.find(dial->node) == nullptr || idle_.is_parked(dial->node)) {
      idle_.defer(dial->node);
    } else if (dial->node != self_.identity.id) {
      plan_.want(dial->node, nodes_.find(dial->node)->role);
      if (sessions_.of_peer(dial->node) != nullptr) {
        plan_.came(dial->node, at.now);
      }
      dial_due(at);
    }
  } else if (const auto* home = std::get_if<DialHome>(&order)) {
    dial_home(*home, at.now);
  } else if (const auto* left = std::get_if<LetGo>(&order)) {
    let_go(left->node, at);
  } else if (const auto* tunnel = std::get_if<AttachTunnel>(&order)) {
    attach(*tunnel, at);
  } else if (const auto* both = std::get_if<BridgeTunnel>(&order)) {
    bridge(*both);
  } else if (const auto* end = std::get_if<EndBridge>(&order)) {
    end_bridge(*end);
  } else if (const auto* peer = std::get_if<DropPeer>(&order)) {
    const auto* session = sessions_.find(peer->session);
    if (session != nullptr && session->peer && session->peer->node == peer->node) {
      drop(peer->session, at);
    }
  } else if (const auto* told = std::get_if<TellLoad>(&order)) {
    self_.load = told->load;
  } else if (const auto* state = std::get_if<Rest>(&order)) {
    rest(state->is_at_rest, at);
  } else if (const auto* idle = std::get_if<Idle>(&order)) {
    set_idle(*idle, at);
  } else if (const auto* kept = std::get_if<KeepDirectories>(&order)) {
    idle_.keep_directories(kept->are_kept);
    dial_deferred(at);
    sweep_idle(at);
  } else if (const auto* pace = std::get_if<PaceRedials>(&order)) {
    plan_.pace(pace->role, pace->spread);
    dial_due(at);
  } else if (const auto* wake = std::get_if<WakeHome>(&order)) {
    send_wake(wake->super_peer, wake->home.view());
  }
}

void LinkMachine::let_go(const NodeId& node, const LinkTime& at) {
  idle_.forget(node);
  plan_.forget(node);
  answer_all(requests_.give_up(node));
  const auto* current = sessions_.of_peer(node);
  const auto is_with_node = [&](const LinkSession& session) {
    return &session == current || (!session.peer && session.dialled && session.expected == node);
  };
  for (const auto number : sessions_.select(is_with_node)) {
    drop(number, at);
  }
}

/// Who is used again asks everybody at once.
void LinkMachine::rest(bool is_at_rest, const LinkTime& at) {
  keep_alive_.set_at_rest(is_at_rest, at.now);
  if (!is_at_rest) {
    sweep_sessions(at);
    ask_time(at);
  }
}

void LinkMachine::set_idle(const Idle& order, const LinkTime& at) {
  if (idle_.set(order, at.now)) {
    for (auto& [number, session] : sessions_) {
      if (std::exchange(session.beats, false)) {
        keep_alive_.on_beats_ended(session, at.now);
        ping(session, at.now);
      }
    }
  }
  dial_deferred(at);
  sweep_idle(at);
}

void LinkMachine::dial_deferred(const LinkTime& at) {
  for (const auto& node : idle_.take_deferred()) {
    order(Dial{node}, at);
  }
}

void LinkMachine::send_wake(const NodeId& to, BytesView body) {
  auto* session = sessions_.of_peer(to);
  if (session != nullptr && session->backlog() < limits_.backlog_low) {
    sender_.send(*session, {{.kind = FrameKind::wake}, {}, Bytes(body.begin(), body.end())});
  }
}

/// The session that is to carry a tunnel, if it is what the order says. Tunnels do not nest.
LinkSession* LinkMachine::carrier(const NodeId& node, std::uint64_t number) {
  auto* session = sessions_.find(number);
  return session != nullptr && !session->via && session->peer && session->peer->node == node
             ? session
             : nullptr;
}

void LinkMachine::attach(const AttachTunnel& order, const LinkTime& at) {
  const TunnelEnd end{order.via_session, order.tunnel};
  const bool complete = !order.initiator || order.peer_keys.has_value();
  if (carrier(order.via, order.via_session) == nullptr || !complete ||
      !tunnels_.attach(end, sessions_.next_number())) {
    outputs_.emplace_back(PeerDown{order.peer, 0});
    return;
  }
  auto channel = order.initiator ? ChannelMachine(self_, Purpose::tunnel,
                                                  Contact{*order.peer_keys, Role::home, {}})
                                 : ChannelMachine(self_, Purpose::tunnel, nodes_, order.peer);
  auto& session = add_session(std::move(channel), at.now);
  session.via = end;
  session.dialled = order.initiator;
  sessions_.mark_expected(session, order.peer);
  if (order.initiator) {
    sender_.hello(session);
  }
}

void LinkMachine::bridge(const BridgeTunnel& order) {
  const TunnelEnd a{order.a_session, order.a_tunnel};
  const TunnelEnd b{order.b_session, order.b_tunnel};
  const bool both =
      carrier(order.a, order.a_session) != nullptr && carrier(order.b, order.b_session) != nullptr;
  if (both && tunnels_.bridge(a, b)) {
    return;
  }
  // The ends that are there must not wait for the other. An end in use is another tunnel's.
  for (const auto& end : {a, b}) {
    if (tunnels_.find(end) == nullptr) {
      sender_.say_closed(end);
    }
  }
}

void LinkMachine::end_bridge(const EndBridge& order) {
  const TunnelEnd end{order.a_session, order.a_tunnel};
  const auto* route = tunnels_.find(end);
  if (carrier(order.a, order.a_session) != nullptr && route != nullptr && route->opposite) {
    close_tunnel(end);
  }
}

Result<void> LinkMachine::replace_nodes(BytesView signed_list, const LinkTime& at) {
  auto list = gossip_.adopt(signed_list);
  if (!list) {
    return list.error();
  }
  nodes_ = std::move(list.value());
  for (const auto& node : plan_.wanted()) {
    if (nodes_.find(node) == nullptr) {
      idle_.defer(node);
      plan_.forget(node);
      answer_all(requests_.give_up(node));
    }
  }
  const auto is_struck = [&](const LinkSession& session) {
    if (session.waiting) {
      return true;  // it comes again, if it may
    }
    if (!session.peer || !is_listed(session.peer->role)) {
      return false;
    }
    const auto* listed = nodes_.find(session.peer->node);
    return listed == nullptr || listed->keys != session.peer->keys ||
           listed->role != session.peer->role;
  };
  for (const auto number : sessions_.select(is_struck)) {
    reject(number, Rejection::identity, at);
  }
  outputs_.emplace_back(NodesListed{nodes_});
  send_gossip(at.now);
  dial_deferred(at);
  return {};
}

void LinkMachine::sweep(const LinkTime& at) {
  if (auto late = requests_.expire(at.now); !late.empty()) {
    answer_all(std::move(late));
    for (const auto& peer : requests_.awaited_peers()) {
      pump(peer, at.now);  // with the credit that came back
    }
  }
  watch_clock(at);
  for (const auto number : twins_.overdue(at.now)) {
    drop(number, at);
  }
  serve_hellos(at);
  sweep_strangers(at);
  sweep_idle(at);
  if (const auto number = detours_.expired(at.now)) {
    drop(*number, at);
  }
  sweep_sessions(at);
  sweep_probes(at.now);
  send_gossip(at.now);
  ask_time(at);
  spares_.sweep(at.now);
  dial_due(at);
}

void LinkMachine::sweep_idle(const LinkTime& at) {
  if (idle_.state().is_dormant) {
    for (const auto& node : plan_.wanted()) {
      // A directory that owes an answer is left at a later sweep.
      if (idle_.is_parked(node) && requests_.usage_of(node).in_flight == 0) {
        let_go(node, at);
        idle_.on_parked(node);
      }
    }
  }
  if (!idle_.take_beat(at.now)) {
    return;
  }
  for (auto& [number, session] : sessions_) {
    if (session.peer && session.peer->role == Role::super_peer) {
      session.beats = true;
      sender_.send_control(session, FrameKind::beat, 0);
    }
  }
}

void LinkMachine::sweep_probes(Instant now) {
  for (const auto& [number, probe] : detector_.probes()) {
    auto& session = *sessions_.find(number);
    const auto finding = detector_.check(session, keep_alive_.is_at_rest(), now);
    if (finding.health) {
      outputs_.emplace_back(*finding.health);
    }
    if (finding.needs_ping) {
      ping(session, now);
    }
    sender_.pace(session, finding.needs_batches, now);
    if (finding.needs_spares) {
      dial_spares(session, now);
    }
  }
}

void LinkMachine::ping(LinkSession& session, Instant now) {
  detector_.on_ping(session, now);
  sender_.send_control(session, FrameKind::ping, session.sent);
}

void LinkMachine::send_gossip(Instant now) {
  for (auto& [number, frame] : gossip_.take_frames(now)) {
    sender_.send(*sessions_.find(number), std::move(frame));
  }
}

void LinkMachine::ask_time(const LinkTime& at) {
  const bool is_quiet = keep_alive_.is_at_rest() || idle_.state().is_unused;
  const auto request = is_listed(self_.role) ? std::nullopt : time_sync_.start_round(at, is_quiet);
  if (!request) {
    return;
  }
  for (auto& [number, session] : sessions_) {
    if (session.peer && is_listed(session.peer->role)) {
      sender_.send(session, *request);
    }
  }
}

std::optional<Instant> LinkMachine::wake_at(Instant now) const {
  auto wake = std::min({plan_.next().value_or(Instant::max()), requests_.next_deadline(),
                        gossip_.wake_at(), detector_.wake_at(keep_alive_.is_at_rest()),
                        spares_.wake_at(), idle_.wake_at(), keep_alive_.wake_at()});
  // A server has too many handshakes to look at each after every input.
  if (!sessions_.strangers().empty() || (is_listed(self_.role) && !sessions_.expected().empty())) {
    wake = std::min(wake, now + sweep_period);
  } else {
    for (const auto number : sessions_.expected()) {
      const auto& session = sessions_.at(number);
      wake = std::min(wake, session.waiting ? now + sweep_period
                                            : detours_.handshake_deadline(session) + Millis{1});
    }
  }
  return wake == Instant::max() ? std::nullopt : std::optional(wake);
}

std::vector<LinkOutput> LinkMachine::take_outputs() {
  return std::exchange(outputs_, {});
}

}  // namespace hearth::link
