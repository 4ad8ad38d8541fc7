// LinkMachine: sessions come and go.

#include "actors/link/link_machine.hpp"
#include "messages/base/limits.hpp"
#include "messages/base/probe.hpp"
#include "messages/link/features.hpp"

#include <algorithm>
#include <bit>
#include <utility>
#include <vector>

namespace hearth::link {

LinkSession& LinkMachine::add_session(ChannelMachine channel, Instant now) {
  if (sessions_.empty()) {
    keep_alive_.start(now);
  }
  return sessions_.add(std::move(channel), now);
}

std::uint64_t LinkMachine::accepted(const std::string& source, const LinkTime& at, Millis waited) {
  if (const auto oldest = sessions_.stranger_to_evict(source)) {
    HEARTH_PROBE(true, "link: a stranger makes room");
    reject(*oldest, Rejection::strangers, at);
  }
  // A home's only callers are clients, with the channel that they would run in a tunnel.
  const auto purpose = self_.role == Role::home ? Purpose::tunnel : Purpose::control;
  auto& session = add_session(ChannelMachine(self_, purpose, nodes_, std::nullopt), at.now);
  session.called = at.now - waited;
  sessions_.mark_stranger(session, source);
  count(LinkCount::accepted);
  return session.number;
}

void LinkMachine::dial_due(const LinkTime& at) {
  for (const auto& attempt : plan_.due(at.now)) {
    dial(attempt, at);
  }
}

void LinkMachine::dial(const DialPlan::Try& attempt, const LinkTime& at) {
  const auto* node = nodes_.find(attempt.node);
  if (node == nullptr || node->control.empty()) {
    plan_.failed(attempt.node);
    return;
  }
  auto& session = connect(*node, attempt.number, std::nullopt, at.now);
  // Homes that lost a directory together dial in step, and their detours would evict each other
  // there in every round. So after the first try, each home counts from an offset of its own.
  const std::uint32_t offset = attempt.number == 0 ? 0 : self_.identity.id.bytes.back();
  detours_.on_dial(session.number, node->role, attempt.number + offset);
  session.expected = attempt.node;
}

void LinkMachine::dial_home(const DialHome& order, Instant now) {
  auto& session =
      add_session(ChannelMachine(self_, Purpose::tunnel, Contact{order.keys, Role::home, {}}), now);
  session.dialled = true;
  session.source = order.endpoint.host;
  sessions_.mark_expected(session, seal::node_id_of(order.keys.signing));
  count(LinkCount::dialled);
  outputs_.emplace_back(OpenConnection{session.number, order.endpoint});
  sender_.hello(session);
}

void LinkMachine::dial_spares(const LinkSession& session, Instant now) {
  for (auto left = spares_.claim_dials(session.number, now); left > 0; --left) {
    const auto* node = nodes_.find(session.peer->node);
    if (node != nullptr && !node->control.empty()) {
      connect(*node, 0, tag_of(session.peer->handshake_hash), now);
    }
  }
}

LinkSession& LinkMachine::connect(const seal::ListedNode& node, std::uint32_t attempt,
                                  const std::optional<SessionTag>& spare_of, Instant now) {
  const auto endpoints = static_cast<std::uint32_t>(node.control.size());
  auto& session = add_session(
      ChannelMachine(self_, Purpose::control, Contact{node.keys, node.role, node.region}), now);
  session.dialled = true;
  sessions_.mark_expected(session, std::nullopt);
  count(LinkCount::dialled);
  OpenConnection dial{session.number, node.control[attempt % endpoints], attempt / endpoints};
  for (std::uint32_t i = 1; i < endpoints; ++i) {
    dial.alternatives.push_back(node.control[(attempt + i) % endpoints]);
  }
  dial.is_retry = attempt != 0;
  outputs_.emplace_back(std::move(dial));
  sender_.hello(session, spare_of);
  return session;
}

/// Returns whether the try that has `failed` goes on through a super-peer.
bool LinkMachine::detour(const LinkSession& failed, Instant now) {
  const auto& id = *failed.expected;
  const auto* node = plan_.wants(id) ? nodes_.find(id) : nullptr;
  if (node == nullptr || node->role != Role::directory) {
    return false;
  }
  const auto end = detours_.next_tunnel(failed);
  if (!end || !tunnels_.attach(*end, sessions_.next_number())) {
    idle_.on_directory_tried();
    return false;
  }
  auto& session = add_session(
      ChannelMachine(self_, Purpose::control, Contact{node->keys, node->role, node->region}), now);
  session.via = end;
  session.dialled = true;
  session.spoke = now;
  detours_.on_detour(session.number);
  sessions_.mark_expected(session, id);
  auto& around = *sessions_.find(end->session);
  around.outbox.push(tunnel_frame(FrameKind::detour, end->tunnel, id.view()));
  sender_.hello(session);
  return true;
}

/// A spare is a session only for its handshake.
void LinkMachine::on_spare_proven(LinkSession& spare, const PeerProven& proven,
                                  const LinkTime& at) {
  const auto* session = sessions_.of_peer(proven.node);
  if (session == nullptr || !spares_.allows(session->number) ||
      tag_of(session->peer->handshake_hash) != proven.spare_of) {
    return drop(spare.number, at);  // Its session has ended meanwhile.
  }
  sender_.welcome(spare, at);
  spares_.adopt(session->number, spare.number, std::move(spare.channel), at.now);
  forget(spare.number, false, at);
}

void LinkMachine::on_proven(std::uint64_t number, const PeerProven& proven, const LinkTime& at) {
  auto& session = *sessions_.find(number);
  if (proven.spare_of) {
    return on_spare_proven(session, proven, at);
  }
  if (session.via && self_.role == Role::directory && proven.role != Role::home) {
    return reject(number, Rejection::role, at);
  }
  // A new node list may have removed the server while its handshake was under way.
  if (const auto* listed = nodes_.find(proven.node);
      is_listed(proven.role) &&
      (listed == nullptr || listed->keys != proven.keys || listed->role != proven.role)) {
    return reject(number, Rejection::identity, at);
  }
  // Homes and gateways are refused later, by answers that they can show to their owners.
  if (is_listed(proven.role) && is_outdated(proven.features)) {
    return reject_outdated(number, {proven.node, proven.role, at.wall}, at);
  }
  if (nodes_.find(proven.node) == nullptr && sessions_.is_crowded(session, proven.node)) {
    reject(number, Rejection::crowded, at);
    return;
  }
  if (auto* old = twins_.hold(session, proven, at.now)) {
    outputs_.emplace_back(PauseReading{number});
    sender_.send_control(*old, FrameKind::ping, old->sent);
    return;
  }
  PeerInfo info;
  info.node = proven.node;
  info.role = proven.role;
  info.keys = proven.keys;
  info.session = number;
  info.tunnelled = session.via.has_value();
  info.wall = proven.wall;
  info.features = proven.features;
  info.handshake_hash = proven.handshake_hash;
  info.exported = proven.exported;
  info.source = session.source;
  info.round_trip = std::chrono::duration_cast<Millis>(at.now - session.spoke);
  info.load = proven.load;
  if (!wins(session, proven.node, at)) {
    drop(number, at);
    return;
  }
  const auto is_overloaded = at.now < overloaded_until() ? sign_of_overload : 0;
  const auto size =
      static_cast<std::uint64_t>(std::bit_width(sessions_.peers() / limits_.sessions_many));
  self_.features &= ~(sign_of_overload | size_max << size_shift);
  self_.features |= is_overloaded | std::min(size, size_max) << size_shift;
  sender_.welcome(session, at);
  sessions_.prove(session, std::move(info));
  session.up_since = at.now;
  keep_alive_.on_proven(at.now);
  plan_.came(proven.node, at.now);
  if (proven.role == Role::directory) {
    idle_.on_directory_tried();
  }
  detector_.add(session);
  if (self_.role == Role::directory && proven.role == Role::directory) {
    spares_.allow(number);
  }
  count(LinkCount::proven);
  outputs_.emplace_back(PeerUp{*session.peer});
  if ((proven.features & self_.features & feature_node_lists) != 0) {
    gossip_.add(number, proven.role,
                self_.role == Role::super_peer && proven.role == Role::directory);
    send_gossip(at.now);
  }
  pump(proven.node, at.now);
}

/// The newest session of a peer wins, because the older one may be dead without our knowing.
/// Only if each side dialled the other at the same moment the two ends see the two in different
/// order; then both keep the one of the smaller node id.
bool LinkMachine::wins(const LinkSession& fresh, const NodeId& peer, const LinkTime& at) {
  auto* old = sessions_.of_peer(peer);
  if (old == nullptr) {
    return true;
  }
  count(LinkCount::displaced);
  HEARTH_PROBE(true, "link: a newer connection displaces an older one");
  const auto dialler = [&](const LinkSession& session) {
    return session.dialled ? self_.identity.id : peer;
  };
  const bool crossed =
      old->dialled != fresh.dialled && at.now - old->up_since < limits_.crossing_window;
  HEARTH_PROBE(crossed, "link: two connections cross");
  if ((crossed && dialler(*old) < dialler(fresh)) ||
      (fresh.via && fresh.via->session == old->number)) {
    return false;
  }
  old->heir = 0;  // whoever waits for its end has a session of this process before it again
  drop(old->number, at);
  return true;
}

/// A refused twin closes its session when it has read why; if it does not, its deadline does.
void LinkMachine::judge_twins(LinkSession& old, const LinkTime& at) {
  auto* fresh = sessions_.find(old.heir);
  const auto refuse_twin = [&](LinkSession& younger, const LinkSession& elder) {
    outputs_.emplace_back(Rejected{Rejection::duplicate});
    sender_.send(younger, twins_.refusal(elder));
  };
  switch (twins_.judge(old)) {
    case TwinArbiter::Verdict::none: break;
    case TwinArbiter::Verdict::drop_fresh: drop(fresh->number, at); break;
    case TwinArbiter::Verdict::refuse_old:
      refuse_twin(old, *fresh);  // whose end `fresh` goes on waiting for
      break;
    case TwinArbiter::Verdict::refuse_fresh:
      sender_.welcome(*fresh, at);
      refuse_twin(*fresh, old);
      break;
  }
}

/// What the session `number` has waited for is over.
void LinkMachine::take_over(std::uint64_t number, const LinkTime& at) {
  auto* fresh = sessions_.find(number);
  if (fresh == nullptr || !fresh->waiting) {
    return;
  }
  outputs_.emplace_back(ResumeReading{number});
  const auto proven = *std::exchange(fresh->waiting, std::nullopt);
  on_proven(number, proven, at);
  drain(number, at);
}

void LinkMachine::reject(std::uint64_t number, Rejection reason, const LinkTime& at) {
  outputs_.emplace_back(Rejected{reason});
  drop(number, at);
}

void LinkMachine::reject_outdated(std::uint64_t number, OutdatedServer server, const LinkTime& at) {
  outputs_.emplace_back(server);
  reject(number, Rejection::version, at);
}

void LinkMachine::drop(std::uint64_t number, const LinkTime& at) {
  if (const auto* session = sessions_.find(number)) {
    if (!session->via) {
      outputs_.emplace_back(CloseConnection{number});
    }
    forget(number, true, at);
  }
}

void LinkMachine::closed(std::uint64_t connection, const LinkTime& at) {
  spares_.closed(connection);
  forget(connection, false, at);
}

/// The one end of every session. First nothing finds it any more, then everybody is told.
void LinkMachine::forget(std::uint64_t number, bool tell_far_end, const LinkTime& at) {
  const auto session = sessions_.remove(number);
  if (!session) {
    return;
  }
  gossip_.remove(number);
  detector_.remove(number);
  spares_.end(number);
  keep_alive_.on_closed(*session);
  count(LinkCount::closed);
  if (session->via) {
    tunnels_.remove(*session->via);
    if (tell_far_end) {
      sender_.say_closed(*session->via);
    }
  }
  for (const auto& end : tunnels_.of_session(number)) {
    on_tunnel_closed(end, at);
  }
  end_peer(*session, !tell_far_end, at);
  detours_.remove(number);
  take_over(session->heir, at);
}

void LinkMachine::end_peer(const LinkSession& session, bool has_hung_up, const LinkTime& at) {
  if (!session.peer) {
    if (session.expected && !detour(session, at.now)) {
      plan_.failed(*session.expected, has_hung_up);
      if (sessions_.of_peer(*session.expected) == nullptr && !is_coming(*session.expected)) {
        answer_all(requests_.give_up(*session.expected));
      }
      if (session.via) {  // whoever ordered the tunnel waits for it
        outputs_.emplace_back(PeerDown{*session.expected, session.number});
      }
    }
    return;
  }
  const auto& node = session.peer->node;
  if (sessions_.release_peer(session)) {
    plan_.went(node, at.now, has_hung_up);
    outputs_.emplace_back(PeerDown{node, session.number});
  }
  HEARTH_PROBE(requests_.usage_of(node).in_flight > 0, "link: a session is lost under requests");
  answer_all(requests_.lose_session(session.number));
  if (sessions_.of_peer(node) == nullptr && !is_coming(node)) {
    answer_all(requests_.give_up(node));
  }
}

void LinkMachine::sweep_strangers(const LinkTime& at) {
  const auto is_late = [&](const LinkSession& session) {
    return at.now > detours_.handshake_deadline(session);
  };
  for (const auto number : sessions_.select_unproven(is_late)) {
    // A node that does not answer when we dial it has not been refused, a twin was before.
    const auto* session = sessions_.find(number);
    if (session != nullptr && (session->dialled || session->waiting)) {
      HEARTH_PROBE(!session->waiting, "link: a dialled node does not answer");
      drop(number, at);
    } else {
      reject(number, Rejection::late, at);
    }
  }
}

void LinkMachine::sweep_sessions(const LinkTime& at) {
  const auto due = keep_alive_.sweep(at.now);
  for (const auto number : due.pings) {
    ping(*sessions_.find(number), at.now);
  }
  for (const auto& [number, reason] : due.closes) {
    if (sessions_.find(number) != nullptr) {
      reject(number, reason, at);
    }
  }
}

/// What others told of the time says nothing to a clock that was set since, nor to a machine that
/// has slept: nodes that go by it meet each other anew.
void LinkMachine::watch_clock(const LinkTime& at) {
  const auto offset =
      at.wall.time_since_epoch() - std::chrono::duration_cast<Millis>(at.now.time_since_epoch());
  const auto before = clock_offset_.value_or(offset);
  const bool was_set = std::chrono::abs(offset - before) > limits::clock_tolerance;
  clock_offset_ = was_set ? offset : before;
  if (!was_set || !is_listed(self_.role)) {
    return;
  }
  const auto is_with_server = [](const LinkSession& session) {
    return session.peer && is_listed(session.peer->role);
  };
  for (const auto number : sessions_.select(is_with_server)) {
    HEARTH_PROBE(true, "link: nodes meet anew after a clock was set");
    drop(number, at);
  }
}

}  // namespace hearth::link
