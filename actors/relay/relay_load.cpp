// The part of the relay machine that says how much it has, so that homes choose well, and that
// makes room before it is full.

#include "actors/relay/relay_machine.hpp"
#include "messages/base/probe.hpp"

#include <algorithm>
#include <cstddef>
#include <set>
#include <utility>

namespace hearth::relay {
namespace {

/// A home takes a second or two to leave: at every tick one of so many that there may be.
constexpr std::size_t relieved_over_ticks = 4096;

std::size_t share_of(std::size_t has, std::size_t takes) {
  return std::min<std::size_t>(has * link::load_full / std::max<std::size_t>(takes, 1),
                               link::load_full);
}

}  // namespace

std::uint16_t RelayMachine::load() const {
  const auto most = std::max(share_of(presence_.homes().size(), limits_.homes),
                             share_of(pairs_.size(), limits_.streams));
  return draining_ || is_ejected_ ? link::load_full : static_cast<std::uint16_t>(most);
}

void RelayMachine::tell_load(Effects& out) {
  if (const auto now = load(); std::exchange(load_told_, now) != now) {
    out.link.emplace_back(TellLoad{now});
  }
}

/// Homes that nobody uses now are asked to go on elsewhere. Who finds no other place stays.
void RelayMachine::relieve(Instant now, Effects& out) {
  if (draining_ || is_ejected_ || load() < link::load_crowded) {
    return;
  }
  std::set<NodeId> used;
  for (const auto& [parties, standing] : standings_) {
    used.insert(parties.home);
  }
  auto room = 1 + limits_.homes / relieved_over_ticks;
  for (auto& [id, peer] : peers_) {
    if (room > 0 && peer.certified_until && peer.leave_due <= now && !used.contains(id) &&
        !browsers_.has_listeners(id)) {
      HEARTH_PROBE(true, "relay: a crowded super-peer sends a home away");
      --room;
      tell_to_leave(id, peer, now, out);
    }
  }
}

}  // namespace hearth::relay
