#include "actors/client/relay_choice.hpp"

#include "messages/base/check.hpp"

#include <algorithm>
#include <chrono>

namespace hearth::client {

StreamRoute RelayChoice::choose(std::vector<NodeId> candidates, const PlanStream& question,
                                Instant now) {
  HEARTH_CHECK(!candidates.empty());
  std::erase_if(marks_, [now](const auto& each) { return each.second.until <= now; });
  if (const auto& slow = question.slow) {
    marks_[slow->super_peer] = {slow->bytes_per_s, now,
                                now + (slow->bytes_per_s == 0 ? memory_of_silence : memory)};
  }
  // Super-peers not marked as slow come first, then the one that was marked longest ago.
  const auto left_at = [this](const NodeId& id) {
    const auto found = marks_.find(id);
    return found == marks_.end() ? Instant::min() : found->second.at;
  };
  std::stable_sort(candidates.begin(), candidates.end(),
                   [&left_at](const auto& a, const auto& b) { return left_at(a) < left_at(b); });
  const auto turn = question.slow ? 0 : question.attempt % candidates.size();
  StreamRoute route{candidates[turn]};
  // A slow stream keeps its relay while the next best relay is also marked as slow. With only one
  // candidate, that relay's own mark is checked. So the first slow stream may still disconnect,
  // which makes an idle client dial a second relay.
  const auto next = marks_.find(candidates[candidates.size() > 1 ? 1 : 0]);
  if (turn > 0) {
    route.stay_for = stay_after_failure;
  } else if (next != marks_.end()) {
    route.stay_for = std::chrono::duration_cast<Millis>(next->second.until - now);
    route.unless_below = next->second.bytes_per_s / 2;
  }
  return route;
}

}  // namespace hearth::client
