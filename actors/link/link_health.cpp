// LinkMachine: probes the sessions that a failover depends on, and reports their `PeerHealth`.

#include "actors/link/link_machine.hpp"
#include "messages/base/probe.hpp"

#include <algorithm>

namespace hearth::link {

void LinkMachine::start_probing(const LinkSession& session) {
  const bool between_directories =
      self_.role == Role::directory && session.peer->role == Role::directory;
  const bool to_a_server = self_.role == Role::client && is_listed(session.peer->role);
  if (between_directories || to_a_server) {
    probes_.emplace(session.number, PeerProbe(session.peer->round_trip));
  }
}

/// A client's user waits for directories, for tunnels and for their pages. Tickets are renewed in
/// the background, which is no reason to probe.
void LinkMachine::note_use(LinkSession& session, TrafficClass traffic, Instant now) {
  if (session.peer->role == Role::directory) {
    session.used_at = now;
  } else if (session.via && traffic == TrafficClass::bulk) {
    if (auto* outer = find(session.via->session)) {
      outer->used_at = now;
    }
  }
}

Instant LinkMachine::probe_due(const LinkSession& session, const PeerProbe& probe) const {
  if (self_.role == Role::directory) {
    return std::max(probe.last_sent(), session.up_since) + limits_.probe_period;
  }
  if (!session.used_at) {
    return Instant::max();
  }
  const auto quiet_since = std::max(probe.last_sent(), session.heard);
  if (is_at_rest_) {
    const bool waits = requests_.usage_of(session.peer->node).in_flight > 0;
    return waits ? std::max(quiet_since, *session.used_at) + limits_.probe_period : Instant::max();
  }
  const bool is_in_use = quiet_since < *session.used_at + limits_.probe_after_use;
  // A session that is never quiet is still measured now and then, because its route may change.
  constexpr int busy_periods = 12;
  const auto busy_due =
      std::max(probe.last_sent(), session.up_since) + busy_periods * limits_.probe_period;
  return is_in_use ? std::min(quiet_since + limits_.probe_period, busy_due) : Instant::max();
}

/// Only a pong shows a directory that both directions work. To a client any byte shows it, because
/// servers send it little but answers, and a pong may queue behind a large page.
Instant LinkMachine::silent_at(const LinkSession& session, const PeerProbe& probe) const {
  if (self_.role != Role::directory) {
    return probe.overdue_at(limits_.client_patience, session.heard);
  }
  return probe.overdue_at(std::max(limits_.directory_patience, 4 * probe.round_trip()), {});
}

void LinkMachine::ping(LinkSession& session, Instant now) {
  if (const auto probe = probes_.find(session.number); probe != probes_.end()) {
    probe->second.sent(session.sent, now);
  }
  push_frame(session, FrameKind::ping, session.sent, TrafficClass::command);
  flush(session);
}

void LinkMachine::report_health(const LinkSession& session, PeerProbe& probe, Instant now) {
  const bool is_silent = now >= silent_at(session, probe);
  if (probe.update(is_silent)) {
    HEARTH_PROBE(is_silent, "link: a pong is overdue");
    outputs_.emplace_back(
        PeerHealth{session.peer->node, session.number, probe.round_trip(), is_silent});
  }
}

void LinkMachine::sweep_probes(Instant now) {
  for (auto& [number, probe] : probes_) {
    auto& session = *find(number);
    report_health(session, probe, now);
    // Pings that are nearly due go now, so that one wake-up serves all sessions.
    if (probe_due(session, probe) <= now + limits_.probe_period / 4) {
      ping(session, now);
    }
    const bool is_slow =
        self_.role == Role::directory && probe.round_trip() >= limits_.slow_round_trip;
    if (session.batch_at ? *session.batch_at <= now : is_slow) {
      session.batch_at = is_slow ? std::optional(now + limits_.batch_period) : std::nullopt;
      send_waiting(session);
      spares_.hurry(number);
    }
    // Spares are opened on a healthy line, because during a fault their handshakes take too long.
    if (session.dialled && probe.round_trip() >= limits_.spare_round_trip) {
      dial_spares(session, now);
    }
  }
}

Instant LinkMachine::probes_wake_at() const {
  auto wake = Instant::max();
  for (const auto& [number, probe] : probes_) {
    const auto& session = *session_by_number_.at(number);
    wake = std::min({wake, probe_due(session, probe), session.batch_at.value_or(Instant::max())});
    // A client at rest does not wake up to judge its keep-alives.
    const bool is_judged = !is_at_rest_ || probe_due(session, probe) != Instant::max();
    if (is_judged && !probe.is_silent()) {
      wake = std::min(wake, silent_at(session, probe));
    }
  }
  return wake;
}

}  // namespace hearth::link
