#include "actors/directory/wake_rounds.hpp"

namespace hearth::directory {

/// Starts telling all homes to refetch the domain. It waits one tick, so that the edge proxies know
/// a new domain before a home asks a CA to validate it.
void WakeRounds::begin() {
  rounds_left_ = 2;
  ticks_to_wait_ = 1;
  last_woken_ = {};
}

void WakeRounds::tick(const PresenceTable& presence, ServiceAgreement::Place place,
                      std::vector<LinkOrder>& orders) {
  if (rounds_left_ == 0) {
    return;
  }
  if (ticks_to_wait_ > 0) {
    --ticks_to_wait_;
    return;
  }
  // With this few homes every directory notifies them all, so that none depends on one directory.
  const auto directories = presence.home_count() <= homes_per_tick ? 1 : place.of;
  const auto count = homes_per_tick * directories;
  const auto homes = presence.homes_after(last_woken_, count);
  for (const auto& home : homes) {
    // Shard homes among directories by their ids' last two bytes, as batches sort by the first.
    const auto lot = std::size_t{home.bytes.rbegin()[1]} * 256 + home.bytes.back();
    const bool is_ours = (lot + place.number + rounds_left_) % directories == 0;
    if (const auto via = presence.super_peers_of(home); is_ours && !via.empty()) {
      orders.emplace_back(WakeHome{rounds_left_ > 1 ? via.front() : via.back(), home});
    }
    last_woken_ = home;
  }
  if (homes.size() < count) {
    --rounds_left_;
    ticks_to_wait_ = pause_ticks;
    last_woken_ = {};
  }
}

}  // namespace hearth::directory
