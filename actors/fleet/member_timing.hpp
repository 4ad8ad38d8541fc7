#pragma once
// Timers for a server that joined the cluster with a shared secret: when to rejoin, when to exit.

#include "messages/base/types.hpp"

#include <optional>

namespace hearth::fleet {

/// RejoinTimer backs off a super-peer's or edge's attempts to rejoin, or to prove its token again.
class RejoinTimer {
 public:
  static constexpr Millis pause_min{2000};
  static constexpr Millis pause_max{8000};

  /// Call it about every second. Returns true when this server should ask to join the cluster
  /// again. Pass `has_place` as true while it need not, which resets the backoff.
  [[nodiscard]] bool is_due(bool has_place, Instant now);

 private:
  std::optional<Instant> due_;
  Millis pause_ = pause_min;
};

/// Departure decides when a member that was asked to stop may exit: as soon as it is idle, but not
/// before `least` has passed, and after `most` in any case.
class Departure {
 public:
  Departure(Millis least, Millis most, Instant now) : earliest_(now + least), latest_(now + most) {}

  [[nodiscard]] bool is_over(bool is_idle, Instant now) const {
    return now >= latest_ || (is_idle && now >= earliest_);
  }

 private:
  Instant earliest_;
  Instant latest_;
};

}  // namespace hearth::fleet
