// LinkMachine: sessions come and go.

#include "actors/link/link_machine.hpp"
#include "messages/base/limits.hpp"
#include "messages/base/probe.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace hearth::link {

namespace {

constexpr Millis check_period_least{1000};
/// A look at all sessions takes time. When thousands fall silent, one look must serve for many.
constexpr std::size_t sessions_per_millisecond_of_pause = 500;
/// While a directory is down, its homes must not keep the super-peers busy.
constexpr std::uint32_t tries_per_detour = 4;

/// Of sessions that owe answers, or take too little.
Millis check_period(const LinkLimits& limits) {
  return std::max(check_period_least, limits.ping_after / 4);
}

/// Of all others. All that are silent are then asked together, so that a node at rest seldom wakes.
Millis look_period(const LinkLimits& limits) {
  return limits.ping_after * 4 / 3;
}

/// Longer than any process runs.
constexpr Millis never = std::chrono::hours(24 * 36'500);

/// Nobody waits for a word of a client; of a home only where others look for it, at super-peers.
bool may_rest(Role role, Role with) {
  return role == Role::client || (role == Role::home && with == Role::directory);
}

void decrease(std::map<std::string, std::size_t>& counts, const std::string& key) {
  const auto found = counts.find(key);
  if (found != counts.end() && --found->second == 0) {
    counts.erase(found);
  }
}

std::size_t count_of(const std::map<std::string, std::size_t>& counts, const std::string& key) {
  const auto found = counts.find(key);
  return found == counts.end() ? 0 : found->second;
}

}  // namespace

LinkSession& LinkMachine::add_session(ChannelMachine channel, Instant now) {
  if (sessions_.empty()) {
    next_check_ = now + check_period(limits_);
  }
  const auto number = ++session_last_;
  auto& session = sessions_.emplace(number, LinkSession(number, std::move(channel), limits_, now))
                      .first->second;
  session_by_number_.emplace(number, &session);
  return session;
}

void LinkMachine::expect(LinkSession& session, const NodeId& peer) {
  session.expected = peer;
  expected_.insert(session.number);
}

std::uint64_t LinkMachine::accepted(const std::string& source, const LinkTime& at) {
  make_room(source, at);
  // A home's only callers are clients, with the channel that they would run in a tunnel.
  const auto purpose = self_.role == Role::home ? Purpose::tunnel : Purpose::control;
  auto& session = add_session(ChannelMachine(self_, purpose, nodes_, std::nullopt), at.now);
  session.source = source;
  strangers_.insert(session.number);
  ++strangers_by_source_[source];
  count(LinkCount::accepted);
  return session.number;
}

/// An honest handshake takes a few round trips, so the stranger that has been here longest is the
/// one least likely to be honest: it goes, and newcomers are let in even under attack.
void LinkMachine::make_room(const std::string& source, const LinkTime& at) {
  const bool crowd = strangers_.size() >= limits_.strangers;
  if (!crowd && count_of(strangers_by_source_, source) < limits_.strangers_per_source) {
    return;
  }
  const auto oldest = std::find_if(strangers_.begin(), strangers_.end(), [&](std::uint64_t number) {
    return crowd || sessions_.at(number).source == source;
  });
  if (oldest != strangers_.end()) {
    HEARTH_PROBE(true, "link: a stranger makes room");
    reject(*oldest, Rejection::strangers, at);
  }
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
  session.may_detour = self_.role == Role::home && node->role == Role::directory &&
                       attempt.number % tries_per_detour == 0;
  expect(session, attempt.node);
}

void LinkMachine::dial_home(const DialHome& order, Instant now) {
  auto& session =
      add_session(ChannelMachine(self_, Purpose::tunnel, Contact{order.keys, Role::home, {}}), now);
  session.dialled = true;
  session.source = order.endpoint.host;
  expect(session, seal::node_id_of(order.keys.signing));
  count(LinkCount::dialled);
  outputs_.emplace_back(OpenConnection{session.number, order.endpoint});
  Bytes hello;
  session.channel.open(hello);
  transmit(session, std::move(hello));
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
  expected_.insert(session.number);
  count(LinkCount::dialled);
  OpenConnection dial{session.number, node.control[attempt % endpoints], attempt / endpoints};
  for (std::uint32_t i = 1; i < endpoints; ++i) {
    dial.alternatives.push_back(node.control[(attempt + i) % endpoints]);
  }
  dial.is_retry = attempt != 0;
  outputs_.emplace_back(std::move(dial));
  Bytes hello;
  session.channel.open(hello, spare_of);
  transmit(session, std::move(hello));
  return session;
}

/// A spare is a session only for its handshake.
void LinkMachine::on_spare_proven(LinkSession& spare, const PeerProven& proven,
                                  const LinkTime& at) {
  const auto* session = session_of(proven.node);
  if (session == nullptr || !spares_.allows(session->number) ||
      tag_of(session->peer->handshake_hash) != proven.spare_of) {
    return drop(spare.number, at);  // Its session has ended meanwhile.
  }
  if (!spare.dialled) {
    Bytes welcome;
    spare.channel.welcome(at, welcome);
    transmit(spare, std::move(welcome));
  }
  spares_.adopt(session->number, spare.number, std::move(spare.channel), at.now);
  forget(spare.number, false, at);
}

void LinkMachine::on_proven(std::uint64_t number, const PeerProven& proven, const LinkTime& at) {
  auto& session = sessions_.at(number);
  if (proven.spare_of) {
    return on_spare_proven(session, proven, at);
  }
  if (session.via && self_.role == Role::directory && proven.role != Role::home) {
    return reject(number, Rejection::role, at);
  }
  if (is_crowded(session, proven.node)) {
    reject(number, Rejection::crowded, at);
    return;
  }
  session.run = proven.run;
  session.started = at.now - proven.age;
  if (is_twin(session, proven.node)) {
    hold(session, proven, at);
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
  expected_.erase(number);
  if (strangers_.erase(number) != 0) {
    decrease(strangers_by_source_, session.source);
    ++sessions_by_source_[session.source];
  }
  if (!session.dialled) {
    Bytes welcome;
    session.channel.welcome(at, welcome);
    transmit(session, std::move(welcome));
  }
  session.peer = std::move(info);
  session.up_since = at.now;
  next_check_ = std::min(next_check_, at.now + look_period(limits_));
  session_by_peer_[proven.node] = number;
  plan_.came(proven.node, at.now);
  needs_no_directory_ = needs_no_directory_ && proven.role != Role::directory;
  start_probing(session);
  if (self_.role == Role::directory && proven.role == Role::directory &&
      (proven.features & feature_spares) != 0) {
    spares_.allow(number);
  }
  count(LinkCount::proven);
  outputs_.emplace_back(PeerUp{*session.peer});
  session.tells_time = is_listed(proven.role) && (proven.features & feature_time) != 0;
  if ((proven.features & self_.features & feature_node_lists) != 0) {
    gossip_.add(number);
    send_gossip(at.now);
  }
  pump(proven.node, at.now);
}

/// The newest session of a peer wins, because the older one may be dead without our knowing.
/// Only if each side dialled the other at the same moment the two ends see the two in different
/// order; then both keep the one of the smaller node id.
bool LinkMachine::wins(const LinkSession& fresh, const NodeId& peer, const LinkTime& at) {
  auto* old = session_of(peer);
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

/// Not for who is listed, nor for who comes back: its old session, dead perhaps, makes room.
bool LinkMachine::is_crowded(const LinkSession& fresh, const NodeId& peer) const {
  if (fresh.dialled || fresh.via || nodes_.find(peer) != nullptr ||
      session_by_peer_.contains(peer)) {
    return false;
  }
  return sessions_.size() - strangers_.size() - expected_.size() >= limits_.sessions ||
         count_of(sessions_by_source_, fresh.source) >= limits_.sessions_per_source;
}

void LinkMachine::reject(std::uint64_t number, Rejection reason, const LinkTime& at) {
  outputs_.emplace_back(Rejected{reason});
  drop(number, at);
}

void LinkMachine::drop(std::uint64_t number, const LinkTime& at) {
  if (const auto* session = find(number)) {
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
  const auto found = sessions_.find(number);
  if (found == sessions_.end()) {
    return;
  }
  const auto session = std::move(found->second);
  sessions_.erase(found);
  session_by_number_.erase(number);
  gossip_.remove(number);
  probes_.erase(number);
  spares_.end(number);
  if (session.awaits_keep_alive && limits_.ping_at_rest / 2 >= limits_.ping_at_rest_min) {
    limits_.ping_at_rest /= 2;  // A router on the way may forget idle connections sooner.
  }
  expected_.erase(number);
  if (strangers_.erase(number) != 0) {
    decrease(strangers_by_source_, session.source);
  } else if (!session.source.empty()) {
    decrease(sessions_by_source_, session.source);
  }
  count(LinkCount::closed);
  if (session.via) {
    tunnels_.remove(*session.via);
    if (tell_far_end) {
      say_closed(*session.via);
    }
  }
  for (const auto& end : tunnels_.of_session(number)) {
    if (const auto route = tunnels_.remove(end)) {
      if (route->opposite) {
        say_closed(*route->opposite);
      } else {
        forget(route->inner, false, at);
      }
    }
  }
  end_peer(session, at);
  take_over(session.heir, at);
}

void LinkMachine::end_peer(const LinkSession& session, const LinkTime& at) {
  if (!session.peer) {
    if (session.expected && !detour(session, at.now)) {
      plan_.failed(*session.expected);
      if (session_of(*session.expected) == nullptr && !is_coming(*session.expected)) {
        answer_all(requests_.give_up(*session.expected));
      }
      if (session.via) {  // whoever ordered the tunnel waits for it
        outputs_.emplace_back(PeerDown{*session.expected, session.number});
      }
    }
    return;
  }
  const auto& node = session.peer->node;
  const auto current = session_by_peer_.find(node);
  if (current != session_by_peer_.end() && current->second == session.number) {
    session_by_peer_.erase(current);
    plan_.went(node, at.now);
    outputs_.emplace_back(PeerDown{node, session.number});
  }
  HEARTH_PROBE(requests_.usage_of(node).in_flight > 0, "link: a session is lost under requests");
  answer_all(requests_.lose_session(session.number));
  if (session_of(node) == nullptr && !is_coming(node)) {
    answer_all(requests_.give_up(node));
  }
}

void LinkMachine::sweep_strangers(const LinkTime& at) {
  std::vector<std::uint64_t> late;
  for (const auto* unproven : {&strangers_, &expected_}) {
    for (const auto number : *unproven) {
      if (at.now > handshake_deadline(sessions_.at(number))) {
        late.push_back(number);
      }
    }
  }
  for (const auto number : late) {
    // A node that does not answer when we dial it has not been refused, a twin was before.
    const auto* session = find(number);
    if (session != nullptr && (session->dialled || session->waiting)) {
      HEARTH_PROBE(!session->waiting, "link: a dialled node does not answer");
      drop(number, at);
    } else {
      reject(number, Rejection::late, at);
    }
  }
}

/// Who has dialled asks: it has few sessions, and the other then hears of it. A tunnel needs nobody
/// who asks while it rests: it ends with either of the connections that carry it.
LinkMachine::Watch LinkMachine::watch_of(const LinkSession& session) const {
  if (session.beats) {
    const auto unanswered = limits_.beat_period + limits_.silence_max;
    return {never, session.dialled ? unanswered : limits_.beat_silence_max, never};
  }
  const auto peer = session.peer->role;
  const bool rests = session.dialled ? is_at_rest_ && may_rest(self_.role, peer) &&
                                           requests_.usage_of(session.peer->node).in_flight == 0
                                     : may_rest(peer, self_.role);
  if (!rests || session.backlog() > limits_.backlog_low) {
    return {session.dialled ? limits_.ping_after / 2 : look_period(limits_) * 9 / 8,
            session.batch_at ? limits_.slow_silence_max : limits_.silence_max, Millis{0}};
  }
  if (session.via) {
    return {never, never, never};
  }
  // Those that are nearly due are asked with the first one that is: a radio wakes once for all.
  return session.dialled ? Watch{limits_.ping_at_rest * 3 / 4,
                                 limits_.ping_at_rest + limits_.silence_max, limits_.ping_at_rest}
                         : Watch{never, limits_.silence_at_rest, never};
}

/// When `session` has to be looked at again, at the latest.
Instant LinkMachine::check_due(const LinkSession& session, const Watch& watch, Instant now) const {
  if (session.inbound.size() > 0 || session.backlog() > limits_.backlog_high) {
    return now + check_period(limits_);
  }
  return std::min(std::max(session.heard + watch.look_after, now + look_period(limits_)),
                  session.heard + watch.silence_max + Millis{1});
}

/// Of somebody whose silence was no sign: from now on it is, after half as long as else.
void LinkMachine::expect_word(LinkSession& session, Instant now) const {
  session.heard = std::max<Instant>(session.heard, now - limits_.silence_max / 2);
}

/// Who is used again asks everybody at once.
void LinkMachine::rest(bool is_at_rest, const LinkTime& at) {
  is_at_rest_ = is_at_rest;
  if (is_at_rest) {
    return;
  }
  for (auto& [number, session] : sessions_) {
    expect_word(session, at.now);
  }
  next_check_ = at.now;
  sweep_sessions(at);
  ask_time(at);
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
  std::vector<std::uint64_t> stale;
  for (const auto& [number, session] : sessions_) {
    if (session.peer && is_listed(session.peer->role)) {
      stale.push_back(number);
    }
  }
  for (const auto number : stale) {
    HEARTH_PROBE(true, "link: nodes meet anew after a clock was set");
    drop(number, at);
  }
}

void LinkMachine::sweep_sessions(const LinkTime& at) {
  if (at.now < next_check_) {
    return;
  }
  next_check_ = at.now + (is_at_rest_ ? never : look_period(limits_));
  std::vector<std::pair<std::uint64_t, Rejection>> over;
  for (auto& [number, session] : sessions_) {
    if (!session.peer) {
      continue;
    }
    session.inbound.expire(at.now);
    const auto silent = at.now - session.heard;
    const auto watch = watch_of(session);
    if (silent > watch.silence_max) {
      HEARTH_PROBE(true, "link: a silent peer is given up");
      over.emplace_back(number, Rejection::silent);
    } else if (session.backlog() > limits_.backlog_max) {
      HEARTH_PROBE(true, "link: a peer that takes nothing is given up");
      over.emplace_back(number, Rejection::backlog);
    } else {
      next_check_ = std::min(next_check_, check_due(session, watch, at.now));
      if (silent >= watch.ping_after) {
        session.awaits_keep_alive = watch.ping_after > limits_.silence_max;
        ping(session, at.now);
      }
    }
  }
  const Millis pause(sessions_.size() / sessions_per_millisecond_of_pause);
  next_check_ = std::max<Instant>(next_check_, at.now + pause);
  for (const auto& [number, reason] : over) {
    if (sessions_.count(number) != 0) {
      reject(number, reason, at);
    }
  }
}

}  // namespace hearth::link
