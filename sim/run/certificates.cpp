#include "sim/run/certificates.hpp"

#include <chrono>

namespace hearth::sim {

namespace {

constexpr Millis lifetime = std::chrono::days(90);
constexpr Millis poll_every{1000};

}  // namespace

Certificates::Certificates(People& people) : people_(people) {
  for (const auto& household : people.world().households()) {
    for (const auto* home : household.homes) {
      const Millis age(people.random().below(lifetime.count() * 2 / 3));
      held_[home->id()] = {home, now() - age};
    }
  }
  poll();
}

WallTime Certificates::now() const {
  return SimClock::beginning +
         std::chrono::duration_cast<Millis>(people_.world().engine().now().time_since_epoch());
}

bool Certificates::is_valid(const SimNode& home) const {
  return now() < held_.at(home.id()).issued + lifetime;
}

void Certificates::poll() {
  for (auto& [id, held] : held_) {
    if (held.home->up() &&
        now() >= https::renewal_time(held.issued, held.issued + lifetime, held.issued)) {
      order(held);
    }
  }
  people_.later(poll_every, [this] { poll(); });
}

void Certificates::order(Held& held) {
  const auto turn = https::next_turn(held.authorities);
  auto& schedule = held.authorities.at(turn);
  if (schedule.is_paused(now())) {
    return;
  }
  if (const auto& outages = people_.world().ca_outages();
      !outages.empty() && turn < *outages.rbegin()) {
    schedule.fail(https::FailureKind::unreachable, now(),
                  static_cast<std::uint32_t>(people_.random().next()));
    people_.record().count("certificate orders that failed");
  } else {
    held = {held.home, now()};
    people_.record().count("certificates renewed");
  }
}

}  // namespace hearth::sim
