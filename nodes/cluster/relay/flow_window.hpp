#pragma once

#include "messages/base/types.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>

namespace hearth {

/// FlowWindow sizes the buffers of a connection whose ends exchange no credit. A browser has one
/// connection for everything, so a seek or a cover waits behind whatever is buffered on the way.
/// The window therefore starts small, and doubles only while the measured rate needs it.
class FlowWindow {
 public:
  static constexpr std::size_t bytes_min = 128U << 10U;
  static constexpr std::size_t bytes_max = 2U << 20U;

  /// `round_trip` is that to the sender.
  FlowWindow(std::chrono::microseconds round_trip, Instant now)
      : covered_(2 * round_trip + Millis{10}),
        bytes_(std::clamp(static_cast<std::size_t>(round_trip.count()) * first_bytes_per_us,
                          bytes_min, bytes_max)),
        since_(now) {}

  [[nodiscard]] std::size_t bytes() const { return bytes_; }

  /// Counts bytes that the receiver took. Returns whether the window has grown.
  bool moved(std::uint64_t count, Instant now) {
    if (now - since_ > covered_ * spans_measured) {
      since_ = now;
      moved_ = 0;
    }
    moved_ += count;
    if (bytes_ == bytes_max || moved_ < bytes_ * spans_measured) {
      return false;
    }
    bytes_ = std::min(2 * bytes_, bytes_max);
    return true;
  }

 private:
  static constexpr std::size_t first_bytes_per_us = 25;  ///< 200 Mbit/s.
  /// Over several windows, the burst that first fills the next hop's buffers does not count much.
  static constexpr int spans_measured = 8;

  std::chrono::microseconds covered_;  ///< The window holds the bytes of this much time.
  std::size_t bytes_;
  Instant since_;
  std::uint64_t moved_ = 0;
};

}  // namespace hearth
