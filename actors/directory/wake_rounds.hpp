#pragma once

#include "actors/directory/presence_table.hpp"
#include "actors/directory/service_agreement.hpp"
#include "actors/runtime/step.hpp"

#include <cstddef>
#include <vector>

namespace hearth::directory {

/// WakeRounds wakes every attached home, so that each fetches a changed domain or CA policy. The
/// directories divide the homes among them, and each wakes about `homes_per_tick` a second. A
/// second round follows, from another directory and through the home's other super-peer, because a
/// wake can get lost and a home may have been between super-peers.
class WakeRounds {
 public:
  static constexpr std::size_t pause_ticks = 15;
  /// A woken home calls two directories, so this rate costs each about a quarter of a core.
  static constexpr std::size_t homes_per_tick = 100;

  void begin();
  /// Call it every second. It adds to `orders` the wakes for this directory's next batch of homes.
  void tick(const PresenceTable& presence, ServiceAgreement::Place place,
            std::vector<LinkOrder>& orders);

 private:
  std::size_t rounds_left_ = 0;
  std::size_t ticks_to_wait_ = 0;
  NodeId last_woken_;
};

}  // namespace hearth::directory
