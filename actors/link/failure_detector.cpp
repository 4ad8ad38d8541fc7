#include "actors/link/failure_detector.hpp"

#include "messages/base/probe.hpp"
#include "messages/envelope/header.hpp"
#include "messages/relay/relay_messages.hpp"

#include <algorithm>

namespace hearth::link {

namespace {

bool opens_a_tunnel(const Envelope& request) {
  const auto header = header_of(request);
  return header && header.value().kind == relay::OpenTunnel::kind;
}

PeerHealth health_now(const LinkSession& session, const PeerProbe& probe) {
  return {session.peer->node, session.number,  probe.round_trip(),
          probe.is_silent(),  session.is_late, session.finds_us_late};
}

}  // namespace

void FailureDetector::add(const LinkSession& session) {
  const bool between_directories =
      role_ == Role::directory && session.peer->role == Role::directory;
  const bool to_a_server = role_ == Role::client && is_listed(session.peer->role);
  if (between_directories || to_a_server) {
    probes_.emplace(session.number, PeerProbe(session.peer->round_trip));
    peers_.emplace(session.number, session.peer->node);
    lateness_[session.peer->role].observe(session.peer->node, session.peer->round_trip,
                                          session.heard);
  }
}

void FailureDetector::remove(std::uint64_t session) {
  probes_.erase(session);
  if (const auto peer = peers_.extract(session)) {
    for (auto& [role, lateness] : lateness_) {
      lateness.lose(peer.mapped());
    }
  }
}

/// Marks a session as in use, so that a client pings it often. Any request to a directory counts.
/// At a super-peer only an `OpenTunnel` or a bulk request in a tunnel does, so that background
/// renewals of tickets cause no pings.
void FailureDetector::on_request(LinkSession& session, const RequestTable::Departure& request,
                                 Instant now) {
  if (session.peer->role == Role::directory) {
    session.used_at = now;
  } else if (session.via && request.header.traffic == TrafficClass::bulk) {
    if (auto* outer = sessions_.find(session.via->session)) {
      outer->used_at = now;
    }
  }
  if (role_ == Role::client && opens_a_tunnel(request.envelope)) {
    session.used_at = now;
  }
}

void FailureDetector::on_ping(const LinkSession& session, Instant now) {
  if (const auto probe = probes_.find(session.number); probe != probes_.end()) {
    probe->second.sent(session.sent, now);
  }
}

std::optional<PeerHealth> FailureDetector::on_pong(LinkSession& session, const FrameHeader& pong,
                                                   Instant now) {
  const auto probe = probes_.find(session.number);
  if (probe == probes_.end()) {
    return std::nullopt;
  }
  probe->second.answered(pong.correlation, now);
  const auto before = std::pair(session.is_late, session.finds_us_late);
  auto& lateness = lateness_[session.peer->role];
  lateness.observe(session.peer->node, probe->second.round_trip(), now);
  if (role_ == Role::directory && lateness.is_often_delayed(session.peer->node)) {
    lateness.find_late(session.peer->node, now);
  }
  session.finds_us_late = pong.error == ErrorCode::timed_out;
  session.is_late =
      lateness.is_late(session.peer->node, now) || (role_ == Role::client && session.finds_us_late);
  const auto changed = report(session, probe->second, now);
  return before == std::pair(session.is_late, session.finds_us_late)
             ? changed
             : health_now(session, probe->second);
}

void FailureDetector::review_own_lines(Instant now) {
  // A pong must be overdue by `late_after` to count here, as a slow network makes all peers pause.
  const auto is_silent = [this, now](const auto& each) {
    return now - Lateness::late_after >= silent_at(sessions_.at(each.first), each.second);
  };
  // One directory that reports us as late is enough, as commands for the Raft groups that it leads
  // must reach it. A directory that finds most peers slow does not start to blame any of them.
  const auto blames_us = [this](const auto& each) {
    return sessions_.at(each.first).finds_us_late;
  };
  const bool stays_poor = is_poorly_connected(now) && lateness_[Role::directory].are_all_delayed();
  const bool is_poor = stays_poor || std::ranges::any_of(probes_, blames_us) ||
                       2 * std::ranges::count_if(probes_, is_silent) > std::ssize(probes_);
  // "Poorly connected" gets no expiry, so it still holds if all sessions end and these checks stop.
  poorly_connected_until_ =
      is_poor ? Instant::max()
              : std::min<Instant>(poorly_connected_until_, now + Lateness::late_for);
}

FailureDetector::Finding FailureDetector::check(const LinkSession& session, bool is_at_rest,
                                                Instant now) {
  auto& probe = probes_.at(session.number);
  const auto health = report(session, probe, now);
  if (role_ == Role::directory) {
    review_own_lines(now);
  }
  return {
      .health = health,
      // Pings that are nearly due go now, so that one wake-up serves all sessions.
      .needs_ping = probe_due(session, probe, is_at_rest) <= now + limits_.probe_period / 4,
      .needs_batches = role_ == Role::directory && probe.round_trip() >= limits_.slow_round_trip,
      // Spare connections are opened in advance, because during a fault handshakes take too long.
      .needs_spares = session.dialled && probe.round_trip() >= limits_.spare_round_trip,
  };
}

Instant FailureDetector::wake_at(bool is_at_rest) const {
  auto wake = Instant::max();
  for (const auto& [number, probe] : probes_) {
    const auto& session = sessions_.at(number);
    const auto due = probe_due(session, probe, is_at_rest);
    wake = std::min({wake, due, session.batch_at.value_or(Instant::max())});
    // An idle client does not wake up just to check whether a keep-alive was answered.
    const bool is_judged = !is_at_rest || due != Instant::max();
    if (is_judged && !probe.is_silent()) {
      wake = std::min(wake, silent_at(session, probe));
    }
  }
  return wake;
}

Instant FailureDetector::probe_due(const LinkSession& session, const PeerProbe& probe,
                                   bool is_at_rest) const {
  if (role_ == Role::directory) {
    return std::max(probe.last_sent(), session.up_since) + limits_.probe_period;
  }
  if (!session.used_at) {
    return Instant::max();
  }
  const auto quiet_since = std::max(probe.last_sent(), session.heard);
  const bool waits = requests_.usage_of(session.peer->node).in_flight > 0;
  if (is_at_rest) {
    return waits ? std::max(quiet_since, *session.used_at) + limits_.probe_period : Instant::max();
  }
  const auto after_use =
      session.peer->role == Role::directory ? limits_.probe_after_use : limits_.probe_after_page;
  const bool is_in_use = waits || quiet_since < *session.used_at + after_use;
  // A session that is never quiet is still pinged once in this many periods, as routes change.
  constexpr int busy_periods = 12;
  const auto busy_due =
      std::max(probe.last_sent(), session.up_since) + busy_periods * limits_.probe_period;
  return is_in_use ? std::min(quiet_since + limits_.probe_period, busy_due) : Instant::max();
}

/// When the peer counts as silent. If we are a directory, only a pong proves both directions. For a
/// client any byte does, as servers send it little but answers, and a pong may queue behind one.
Instant FailureDetector::silent_at(const LinkSession& session, const PeerProbe& probe) const {
  if (role_ != Role::directory) {
    return probe.overdue_at(limits_.client_patience, session.heard);
  }
  return probe.overdue_at(std::max(limits_.directory_patience, 4 * probe.round_trip()), {});
}

std::optional<PeerHealth> FailureDetector::report(const LinkSession& session, PeerProbe& probe,
                                                  Instant now) const {
  const bool is_silent = now >= silent_at(session, probe);
  if (!probe.update(is_silent)) {
    return std::nullopt;
  }
  HEARTH_PROBE(is_silent, "link: a pong is overdue");
  return health_now(session, probe);
}

}  // namespace hearth::link
