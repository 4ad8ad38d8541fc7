#pragma once

#include "messages/base/types.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>

namespace hearth::client {

/// ObjectWindow limits the bytes of covers, thumbnails and subtitles in flight from one home. They
/// share a connection with browsing and pings, so the limit is what it has been seen to carry in
/// one round trip plus `queue_delay_max`. Each `reserve` that succeeds needs one `settle`. Pure.
class ObjectWindow {
 public:
  static constexpr Millis queue_delay_max{250};
  static constexpr Millis memory{30'000};
  static constexpr std::size_t requests_max = 16;
  static constexpr std::uint64_t bytes_min = 32U << 10U;
  static constexpr std::uint64_t bytes_first = 256U << 10U;
  static constexpr std::uint64_t bytes_max = 2U << 20U;

  struct Reservation {
    std::uint64_t credit = 0;  ///< Bytes reserved. The home does not send a larger object.
    Instant at;
    std::uint64_t received_before = 0;
  };

  struct Outcome {
    std::uint64_t size = 0;      ///< The object's size in bytes, even if it was not sent.
    std::uint64_t received = 0;  ///< The bytes of the cover or subtitle that actually arrived.
    Millis making{0};            ///< The time that the home took to produce the object.
  };

  /// Reserves room for an object of `size` bytes (an estimate if unknown), up to
  /// `object_bytes_max`. Returns nothing while the window is full. An empty window always has room.
  [[nodiscard]] std::optional<Reservation> reserve(std::optional<std::uint64_t> size, Instant now);
  /// Frees the in-flight bytes reserved for a finished download. `outcome` is empty if it failed.
  void settle(const Reservation& reservation, const std::optional<Outcome>& outcome, Instant now);

  /// An object above this size would hold up the session for too long, and needs a stream.
  [[nodiscard]] std::uint64_t object_bytes_max() const;
  /// Forgets all measurements if no request is pending and no bytes have arrived for `memory`. Call
  /// it before the other methods.
  void expire(Instant now);

 private:
  void measure(const Reservation& reservation, Millis making, Instant now);

  std::uint64_t window_bytes_ = bytes_first;
  std::uint64_t usual_bytes_ = 32U << 10U;  ///< A decaying maximum of recent object sizes.
  Millis round_trip_{500};                  ///< The shortest seen, or this initial value.
  std::uint64_t reserved_bytes_ = 0;
  std::size_t requests_ = 0;
  std::uint64_t received_bytes_ = 0;
  Instant received_at_;
};

}  // namespace hearth::client
