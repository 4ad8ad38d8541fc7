#pragma once

#include "actors/directory/presence_table.hpp"
#include "actors/directory/service_agreement.hpp"
#include "actors/runtime/step.hpp"

#include <cstddef>
#include <vector>

namespace hearth::directory {

/// WakeRounds notifies ("wakes") the online homes, so that each fetches a changed domain or CA
/// policy. The directories divide the homes among them, and each wakes about `homes_per_tick` a
/// second. A second round follows, if possible from another directory and through another
/// super-peer, because a notice can get lost and a home may have been between super-peers.
class WakeRounds {
 public:
  static constexpr std::size_t pause_ticks = 15;
  /// Each notified home calls two directories, so 100 homes a second cost each about 1/4 of a core.
  static constexpr std::size_t homes_per_tick = 100;

  void begin();
  /// Call it every second. Adds to `orders` the change notices for this directory's next homes.
  void tick(const PresenceTable& presence, ServiceAgreement::Place place,
            std::vector<LinkOrder>& orders);

 private:
  std::size_t rounds_left_ = 0;
  std::size_t ticks_to_wait_ = 0;
  NodeId last_woken_;
};

}  // namespace hearth::directory
