#pragma once

#include "messages/base/types.hpp"

#include <cstdint>

namespace hearth::client {

/// Bounds of a stream's flow-control credit in bytes, and thus of its memory. The maximum is about
/// 4 times what 100 Mbit/s carry in 150 ms, because a lost segment stalls two or three round trips.
inline constexpr std::uint64_t credit_min = 1U << 20U;
inline constexpr std::uint64_t credit_max = 8U << 20U;
/// The most bytes that a transcode is sent ahead. The home buffers at least as many for a resume.
inline constexpr std::uint64_t transcode_credit_max = 4U << 20U;

/// CreditWindow says how many bytes a stream may be ahead of its consumer: twice what the consumer
/// took in about three round trips, from `credit_min` to `bytes_max`. That is six times the
/// bandwidth-delay product, outgrows TCP's slow start, and shrinks when the consumer slows down.
class CreditWindow {
 public:
  /// Bounds of the period over which the consumer's rate is measured. The credit is twice a
  /// period's bytes, so above `credit_min` it covers at most three seconds of consumption.
  static constexpr Millis period_min{250};
  static constexpr Millis period_max{1500};

  CreditWindow() = default;
  /// `round_trip` is between client and home. An underestimate gives too little credit to fill the
  /// path, whereas an overestimate is harmless.
  CreditWindow(Instant::duration round_trip, std::uint64_t bytes_max, Instant now);

  /// Records that the consumer took `bytes`. Returns how many bytes the stream may now be ahead.
  [[nodiscard]] std::uint64_t taken(std::uint64_t bytes, Instant now);

 private:
  Millis period_ = period_min;
  std::uint64_t bytes_max_ = credit_min;
  Instant period_began_{};
  std::uint64_t in_this_period_ = 0;
  std::uint64_t in_last_period_ = 0;
};

}  // namespace hearth::client
