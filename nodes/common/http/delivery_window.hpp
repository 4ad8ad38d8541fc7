#pragma once

#include "messages/base/types.hpp"

#include <cstdint>
#include <deque>
#include <optional>

namespace hearth::http {

/// DeliveryWindow limits the bytes that are on their way to an HTTP/2 client.
///
/// Relays between home and browser buffer megabytes, which TCP here cannot see and behind which a
/// seek would wait. The client acknowledges a PING when it has read all that came before, so PINGs
/// measure the whole path. The window is what arrived in the last two round trips plus 300 ms,
/// of which the 300 ms count for at most 2 MiB.
class DeliveryWindow {
 public:
  static constexpr std::uint64_t bytes_min = 512U << 10U;

  void on_sent(std::uint64_t bytes) { sent_ += bytes; }
  [[nodiscard]] bool wants_ping() const;
  /// Returns the number that the PING carries.
  [[nodiscard]] std::uint64_t on_ping(Instant now);
  /// Ignores a number that is not awaited.
  void on_ack(std::uint64_t number, Instant now);

  /// Always true for a client that has never acknowledged a PING.
  [[nodiscard]] bool is_open() const;
  [[nodiscard]] bool is_acknowledged(std::uint64_t number) const { return number <= last_acked_; }
  [[nodiscard]] bool awaits_ack() const { return !pings_.empty(); }

 private:
  struct Mark {
    std::uint64_t number;
    std::uint64_t bytes;  ///< Sent before the PING.
    Instant at;
  };

  std::deque<Mark> pings_;  ///< Not acknowledged yet; `at` is when they were sent.
  std::deque<Mark> acks_;   ///< The recent ones and one before them; `at` is when they came.
  std::optional<Instant::duration> round_trip_;  ///< The shortest.
  std::uint64_t sent_ = 0;
  std::uint64_t sent_at_ping_ = 0;
  std::uint64_t last_ping_ = 0;
  std::uint64_t last_acked_ = 0;
  std::uint64_t bytes_ = bytes_min;
};

}  // namespace hearth::http
