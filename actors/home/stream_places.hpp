#pragma once

#include "actors/home/home_ports.hpp"
#include "messages/base/invariant.hpp"

#include <cstddef>
#include <cstdint>

namespace hearth::home {

/// The time limit for a home to open a stream's connection to a super-peer, handshake included.
inline constexpr Millis stream_dial_timeout{5000};
/// How long a stream waits after its last byte for the peer to close first. A reset could otherwise
/// overtake that byte.
inline constexpr Millis stream_linger_max{10'000};

/// StreamPlaces limits the streams that a home serves at once. Refusing a further stream with
/// `limit_reached` takes a connection too, so refusals have a limit of their own.
class StreamPlaces {
 public:
  static constexpr std::size_t streams_max = 256;
  static constexpr std::size_t refusals_max = 64;
  enum class Place : std::uint8_t { stream, refusal, none };

  explicit StreamPlaces(std::size_t streams = streams_max) : limit_(streams) {}

  /// Reserves a slot for serving `order`, or else one for refusing it, in which case its header
  /// gets the error `limit_reached`. If the result is `none`, drop the order without an answer.
  [[nodiscard]] Place take(ServeStream& order) {
    if (streams_ < limit_) {
      ++streams_;
      return Place::stream;
    }
    if (refusals_ >= refusals_max) {
      return Place::none;
    }
    ++refusals_;
    order.header.error = static_cast<std::uint16_t>(ErrorCode::limit_reached);
    return Place::refusal;
  }
  /// Frees the slot that `take` returned, which must not be `none`.
  void give_back(Place place) {
    if (auto& taken = place == Place::stream ? streams_ : refusals_; HEARTH_INVARIANT(taken > 0)) {
      --taken;
    }
  }
  [[nodiscard]] std::size_t streams() const { return streams_; }

 private:
  std::size_t limit_;
  std::size_t streams_ = 0;
  std::size_t refusals_ = 0;
};

}  // namespace hearth::home
