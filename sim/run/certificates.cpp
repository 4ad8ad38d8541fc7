#include "sim/run/certificates.hpp"

#include "sim/world/sim_edge.hpp"
#include "sim/world/sim_site.hpp"

#include <chrono>

namespace hearth::sim {

namespace {

constexpr Millis lifetime = std::chrono::days(64);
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

/// A home that has taken another domain has no certificate for the name that phones know.
bool Certificates::is_valid(const SimNode& home) const {
  const auto& held = held_.at(home.id());
  return !held.is_renamed && now() < held.issued + lifetime;
}

void Certificates::poll() {
  for (auto& [id, held] : held_) {
    if (const auto* site = people_.world().find(held.home->name())->site();
        site != nullptr && !site->service().domain.empty()) {
      held.is_renamed = site->service().domain != edge_domain;
    }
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
    held = {held.home, now(), {}, held.is_renamed};
    people_.record().count("certificates renewed");
  }
}

}  // namespace hearth::sim
