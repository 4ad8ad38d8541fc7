#include "actors/link/peer_probe.hpp"

#include <algorithm>
#include <chrono>

namespace hearth::link {

void PeerProbe::sent(std::uint64_t correlation, Instant now) {
  last_sent_ = now;
  if (unanswered_.size() < unanswered_max) {
    unanswered_.push_back({correlation, now});
  }
}

void PeerProbe::answered(std::uint64_t correlation, Instant now) {
  const auto later = std::find_if(unanswered_.begin(), unanswered_.end(),
                                  [&](const Ping& ping) { return ping.correlation > correlation; });
  if (later == unanswered_.begin()) {
    return;
  }
  const auto ping = *(later - 1);
  unanswered_.erase(unanswered_.begin(), later);
  if (ping.correlation != correlation) {
    return;
  }
  const auto previous = samples_.back();
  samples_.push_back(std::chrono::duration_cast<Millis>(now - ping.sent));
  if (samples_.size() > samples_kept) {
    samples_.erase(samples_.begin());
  }
  auto sorted = samples_;
  std::sort(sorted.begin(), sorted.end());
  round_trip_ = std::max(sorted[(sorted.size() - 1) / 2], std::min(previous, samples_.back()));
}

Instant PeerProbe::overdue_at(Millis patience, Instant not_before) const {
  if (unanswered_.empty()) {
    return Instant::max();
  }
  return std::max(unanswered_.front().sent, not_before) + patience + 3 * round_trip_;
}

bool PeerProbe::update(bool is_silent) {
  constexpr Millis step_least{50};
  const auto step = std::max(step_least, reported_round_trip_ / 4);
  if (is_silent == is_silent_ && std::chrono::abs(round_trip_ - reported_round_trip_) <= step) {
    return false;
  }
  is_silent_ = is_silent;
  reported_round_trip_ = round_trip_;
  return true;
}

}  // namespace hearth::link
