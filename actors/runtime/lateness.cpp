#include "actors/runtime/lateness.hpp"

#include "messages/base/probe.hpp"

#include <algorithm>

namespace hearth {

void Lateness::observe(const NodeId& peer, Millis took, Instant now) {
  auto& known = known_[peer];
  auto& present = present_[peer];
  known.best = std::min(known.best, took);
  present.is_delayed = is_delayed(peer, took);
  present.delays <<= 1U;
  present.delays[0] = present.is_delayed;
  if (!present.is_delayed || 2 * delayed() > present_.size()) {
    present.outlier_since.reset();
  } else if (!present.outlier_since) {
    present.outlier_since = now;
  } else if (now - *present.outlier_since >= late_after) {
    find_late(peer, now);
  }
}

void Lateness::find_late(const NodeId& peer, Instant now) {
  HEARTH_PROBE(true, "outlier: a server is late");
  auto& known = known_[peer];
  if (now >= known.late_until) {
    const bool relapses = now < known.late_until + 3 * late_for;
    known.stays_late = relapses ? std::min(2 * known.stays_late, late_for_most) : late_for;
  }
  known.late_until = now + known.stays_late;
}

bool Lateness::is_delayed(const NodeId& peer, Millis took, int round_trips) const {
  const auto found = known_.find(peer);
  const auto best = found == known_.end() ? best_max : found->second.best;
  return took > round_trips * best + std::max(margin, best);
}

bool Lateness::is_late(const NodeId& peer, Instant now) const {
  const auto found = known_.find(peer);
  return found != known_.end() && now < found->second.late_until;
}

bool Lateness::is_often_delayed(const NodeId& peer) const {
  constexpr std::size_t delays_of_a_fault = 6;
  const auto is_timely = [](const auto& each) { return each.second.delays.none(); };
  const auto& own = present_.at(peer);
  return own.is_delayed && own.delays.count() >= delays_of_a_fault &&
         2 * std::ranges::count_if(present_, is_timely) >= std::ssize(present_);
}

bool Lateness::are_all_delayed() const {
  return !present_.empty() && delayed() == present_.size();
}

std::size_t Lateness::delayed() const {
  return static_cast<std::size_t>(
      std::ranges::count_if(present_, [](const auto& each) { return each.second.is_delayed; }));
}

}  // namespace hearth
