#include "actors/link/parking_wish.hpp"

namespace hearth::link {

std::vector<ParkingWish> ParkingWishes::changes(const Places& current, Instant now) {
  std::vector<ParkingWish> wishes;
  std::erase_if(used_, [&](const NodeId& peer) { return !current.contains(peer); });
  for (auto at = told_.begin(); at != told_.end();) {
    const auto found = current.find(at->first);
    if (found != current.end() && !found->second.empty()) {
      ++at;
      continue;
    }
    wishes.push_back({at->first, {}});
    at = told_.erase(at);
  }
  for (const auto& [peer, places] : current) {
    if (places.empty()) {
      continue;
    }
    auto& told = told_[peer];
    const bool is_use = used_.erase(peer) > 0 && now >= told.next_use;
    if (is_use || told.places != places) {
      told = {places, is_use ? now + use_period : told.next_use};
      wishes.push_back({peer, places, is_use});
    }
  }
  return wishes;
}

}  // namespace hearth::link
