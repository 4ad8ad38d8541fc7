#include "actors/link/keep_alive.hpp"

#include "messages/base/probe.hpp"

#include <algorithm>

namespace hearth::link {

namespace {

constexpr Millis check_period_least{1000};
/// A sweep visits every session, so sweeps are spaced out when thousands fall silent at once.
constexpr std::size_t sessions_per_millisecond_of_pause = 500;

/// How often the sessions are checked while one has unanswered requests or a large backlog.
Millis check_period(const LinkLimits& limits) {
  return std::max(check_period_least, limits.ping_after / 4);
}

/// The usual sweep period. All silent peers are pinged together, so that an idle node seldom wakes.
Millis look_period(const LinkLimits& limits) {
  return limits.ping_after * 4 / 3;
}

constexpr Millis never = std::chrono::hours(24 * 36'500);

/// Whether an idle node in `role` may slow down its pings to a peer in role `with`. A home may not
/// do so with a super-peer, through which it must stay reachable.
bool may_rest(Role role, Role with) {
  return role == Role::client || (role == Role::home && with == Role::directory);
}

}  // namespace

void KeepAlive::start(Instant now) {
  next_check_ = now + check_period(limits_);
}

void KeepAlive::on_proven(Instant now) {
  next_check_ = std::min(next_check_, now + look_period(limits_));
}

void KeepAlive::on_request(LinkSession& session, Instant now) {
  if (is_at_rest_) {
    expect_word(session, now);
    next_check_ = std::min<Instant>(next_check_, now + limits_.ping_after);
  }
}

void KeepAlive::on_beats_ended(LinkSession& session, Instant now) {
  expect_word(session, now);
  next_check_ = now;
}

void KeepAlive::on_closed(const LinkSession& session) {
  // A session lost at an idle ping suggests a router that drops idle connections, so ping sooner.
  if (session.awaits_keep_alive && ping_at_rest_ / 2 >= limits_.ping_at_rest_min) {
    ping_at_rest_ /= 2;
  }
}

void KeepAlive::set_at_rest(bool is_at_rest, Instant now) {
  is_at_rest_ = is_at_rest;
  if (is_at_rest) {
    return;
  }
  for (auto& [number, session] : sessions_) {
    expect_word(session, now);
  }
  next_check_ = now;
}

KeepAlive::Due KeepAlive::sweep(Instant now) {
  if (now < next_check_) {
    return {};
  }
  next_check_ = now + (is_at_rest_ ? never : look_period(limits_));
  Due due;
  for (auto& [number, session] : sessions_) {
    if (!session.peer) {
      continue;
    }
    session.inbound.expire(now);
    const auto silent = now - session.heard;
    const auto watch = watch_of(session);
    const bool is_silent = silent > watch.silence_max;
    const bool is_stuck = !is_silent && session.backlog() > limits_.backlog_max;
    HEARTH_PROBE(is_silent, "link: a silent peer is given up");
    HEARTH_PROBE(is_stuck, "link: a peer that takes nothing is given up");
    if (is_silent || is_stuck) {
      due.closes.emplace_back(number, is_silent ? Rejection::silent : Rejection::backlog);
    } else {
      next_check_ = std::min(next_check_, check_due(session, watch, now));
      if (silent >= watch.ping_after) {
        session.awaits_keep_alive = watch.ping_after > limits_.silence_max;
        due.pings.push_back(number);
      }
    }
  }
  const Millis pause(sessions_.size() / sessions_per_millisecond_of_pause);
  next_check_ = std::max<Instant>(next_check_, now + pause);
  return due;
}

/// The side that dialled pings sooner, because it has few sessions, and one ping serves both sides.
/// An idle tunnel needs no pings, because it ends with either of the connections that carry it.
KeepAlive::Watch KeepAlive::watch_of(const LinkSession& session) const {
  if (session.beats) {
    // A super-peer drops a home whose heartbeat is this late, so the home gives up just as soon.
    const auto unanswered = limits_.beat_period + limits_.silence_max / 2;
    return {never, session.dialled ? unanswered : limits_.beat_silence_max, never};
  }
  const auto peer = session.peer->role;
  const bool rests = session.dialled ? is_at_rest_ && may_rest(role_, peer) &&
                                           requests_.usage_of(session.peer->node).in_flight == 0
                                     : may_rest(peer, role_);
  if (!rests || session.backlog() > limits_.backlog_low) {
    return {session.dialled ? limits_.ping_after / 2 : look_period(limits_) * 9 / 8,
            session.batch_at ? limits_.slow_silence_max : limits_.silence_max, Millis{0}};
  }
  if (session.via) {
    return {never, never, never};
  }
  // Pings that are nearly due go out with the first one that is due, so the radio wakes only once.
  return session.dialled
             ? Watch{ping_at_rest_ * 3 / 4, ping_at_rest_ + limits_.silence_max, ping_at_rest_}
             : Watch{never, limits_.silence_at_rest, never};
}

/// The latest time at which a sweep must check `session` again.
Instant KeepAlive::check_due(const LinkSession& session, const Watch& watch, Instant now) const {
  if (session.inbound.size() > 0 || session.backlog() > limits_.backlog_high) {
    return now + check_period(limits_);
  }
  return std::min(std::max(session.heard + watch.look_after, now + look_period(limits_)),
                  session.heard + watch.silence_max + Millis{1});
}

/// Forgives a peer's permitted silence, so that it has at least half the usual timeout to answer.
void KeepAlive::expect_word(LinkSession& session, Instant now) const {
  session.heard = std::max<Instant>(session.heard, now - limits_.silence_max / 2);
}

}  // namespace hearth::link
