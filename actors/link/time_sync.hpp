#pragma once

#include "actors/link/link_self.hpp"
#include "actors/link/outbox.hpp"

#include <optional>

namespace hearth::link {

/// TimeSync decides when a home or client asks its servers for the time again. Its steady clock
/// drifts and stands still during suspend, so the time learned in the handshake goes stale. All
/// servers are asked in one round, because old answers would outvote new ones. It is pure.
class TimeSync {
 public:
  static constexpr Millis period_in_use{10'000};
  static constexpr Millis period_at_rest{1'800'000};
  /// If the wall clock jumps further than this against the steady clock, the servers are asked for
  /// the time at once. Such a jump means a suspend, or a clock that was set.
  static constexpr Millis step_max{500};
  /// A server's time that takes longer than this to arrive is too imprecise, and is ignored.
  static constexpr Millis round_trip_max{2000};

  /// If it is time to ask the servers for the time, returns the request to send to each of them. It
  /// needs no timer of its own: call it whenever the link is awake.
  [[nodiscard]] std::optional<OutFrame> start_round(const LinkTime& at, bool is_at_rest);

  /// The time in a `time` frame, unless it is late, malformed or of an earlier round.
  [[nodiscard]] std::optional<WallTime> read_answer(std::uint64_t round, BytesView body,
                                                    Instant now) const;

  [[nodiscard]] static OutFrame answer(std::uint64_t round, WallTime now);

 private:
  std::uint64_t round_ = 0;
  std::optional<LinkTime> started_;
};

}  // namespace hearth::link
