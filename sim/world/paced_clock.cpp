#include "sim/world/paced_clock.hpp"

#include <chrono>
#include <utility>

namespace hearth::sim {

Instant SteadyPace::own_time(Instant world) const {
  const auto passed = world - world_since;
  return own_since + (rate == 1 ? passed : std::chrono::floor<Instant::duration>(passed * rate));
}

Instant SteadyPace::world_time(Instant own) const {
  // Rounding must not let a timer fire early, even after months.
  constexpr std::chrono::microseconds margin{1};
  const auto left = own - own_since;
  return world_since +
         (rate == 1 ? left : std::chrono::ceil<Instant::duration>(left / rate) + margin);
}

PacedClock::time_point PacedClock::now() const noexcept {
  return running == nullptr ? current_time : running->own_time(current_time);
}

void PacedClock::schedule_message(time_point due, caf::strong_actor_ptr receiver,
                                  caf::mailbox_element_ptr content) {
  test_actor_clock::schedule_message(running == nullptr ? due : running->world_time(due),
                                     std::move(receiver), std::move(content));
}

void PacedClock::cancel_all() {
  suspended_.clear();
  test_actor_clock::cancel_all();
}

void PacedClock::set_rate(SteadyPace& pace, double rate, const Owns& owns) {
  auto& timers = suspended_[&pace];
  for (auto next = schedule_.begin(); next != schedule_.end();) {
    const auto each = next++;
    const auto& timer = *each->second;
    if (timer.subtype == actor_msg_type &&
        owns(static_cast<const actor_msg&>(timer).receiver->id())) {
      auto node = schedule_.extract(each);
      timers.emplace(pace.own_time(node.key()), std::move(node.mapped()));
    }
  }
  pace = {rate, current_time, pace.own_time(current_time)};
  if (rate == 0) {
    return;
  }
  for (auto& [own, timer] : timers) {
    const auto due = pace.world_time(own);
    timer->due = due;
    schedule_.emplace(due, std::move(timer));
  }
  suspended_.erase(&pace);
}

}  // namespace hearth::sim
