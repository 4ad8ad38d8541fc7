#include "actors/home/reachability.hpp"

#include "actors/home/home_machine.hpp"

#include <algorithm>

namespace hearth::home {

void ReachabilityTracker::hear_time(std::uint64_t session, WallTime told, Instant now) {
  const auto before = time_.at(now);
  time_.heard(session, told, now);
  const auto after = time_.at(now);
  if (before && after && is_clock_off(*after - *before)) {
    ++state_.time_corrections;
    state_.last_correction = *after - *before;
  }
}

void ReachabilityTracker::observe(const PeerUp& input, Instant now) {
  if (input.peer.role == Role::super_peer) {
    super_peers_[input.peer.node] = input.peer.session;
  }
  if (input.peer.role != Role::client) {
    hear_time(input.peer.session, input.peer.wall, now);
  }
}

void ReachabilityTracker::observe(const PeerDown& input, Instant /*now*/) {
  time_.lost(input.session);
  std::erase_if(super_peers_, [&](const auto& each) { return each.second == input.session; });
}

void ReachabilityTracker::observe(const PeerTime& input, Instant now) {
  hear_time(input.session, input.wall, now);
}

void ReachabilityTracker::observe(const Answered& input, Instant /*now*/) {
  const auto asked = asked_.extract(input.token);
  if (!asked) {
    return;
  }
  const auto code = input.answer ? ErrorCode::none : input.answer.error().code;
  if (asked.mapped() == Role::super_peer) {
    state_.refusal = code;
  } else if (code == ErrorCode::none || code == ErrorCode::device_unknown) {
    is_unknown_ = code == ErrorCode::device_unknown;
  }
}

Obstacle ReachabilityTracker::obstacle_of(const HomeMachine& machine, Instant now) const {
  const auto& history = machine.history();
  if (history.is_closed()) {
    return Obstacle::account_closed;
  }
  const bool was_enrolled = history.was_enrolled(home_);
  if (is_unknown_ || (was_enrolled && history.chain()->find(home_) == nullptr)) {
    return Obstacle::not_in_account;
  }
  if (super_peers_.empty()) {
    return Obstacle::no_super_peer;
  }
  if (state_.attachments == 0 && state_.refusal != ErrorCode::none) {
    return Obstacle::refused;
  }
  if (state_.attachments == 0 || !was_enrolled) {
    return Obstacle::not_registered;
  }
  // The home is a device of its own account, so if it is not admitted, no device is.
  return machine.is_dormant() || machine.may_come_in(home_, now) ? Obstacle::none
                                                                 : Obstacle::grace_over;
}

Reachability ReachabilityTracker::assess(const HomeMachine& machine,
                                         const Effects<HomeCommand>& effects, Instant now) {
  for (const auto& ask : effects.asks) {
    asked_[ask.token] = super_peers_.contains(ask.to) ? Role::super_peer : Role::directory;
  }
  state_.attachments = static_cast<std::size_t>(
      std::count_if(super_peers_.begin(), super_peers_.end(),
                    [&](const auto& each) { return machine.is_attached_to(each.first); }));
  state_.obstacle = obstacle_of(machine, now);
  return state_;
}

}  // namespace hearth::home
