#include "nodes/home/auth/guess_pacer.hpp"

#include <algorithm>

namespace hearth::gateway {

std::optional<Millis> GuessPacer::delay_for(const std::string& source, Instant now) {
  const auto found = sources_.find(source);
  if (found == sources_.end() || found->second.wrong < free_guesses ||
      now - found->second.since >= window) {
    return Millis{0};
  }
  const auto turn = std::max(found->second.next_turn, now);
  if (turn - now > delay_max) {
    return std::nullopt;
  }
  found->second.next_turn = turn + spacing;
  return std::chrono::ceil<Millis>(turn - now);
}

bool GuessPacer::was_wrong(const std::string& source, Instant now) {
  if (sources_.size() >= sources_max && !sources_.contains(source)) {
    sources_.erase(
        std::min_element(sources_.begin(), sources_.end(), [](const auto& left, const auto& right) {
          return left.second.since < right.second.since;
        }));
  }
  auto& counted = sources_[source];
  if (counted.wrong == 0 || now - counted.since >= window) {
    counted = {0, now, now};
  }
  return ++counted.wrong > free_guesses;
}

}  // namespace hearth::gateway
