// The delivery window on a simulated path whose buffers have no limit.

#include "nodes/common/http/delivery_window.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>

namespace hearth::http {
namespace {

struct Outcome {
  double share_of_rate;  ///< Delivered in the last ten seconds, of what the path could.
  std::uint64_t queued_max;
};

/// Sends for 20 s as fast as the window allows, in steps of 1 ms.
Outcome run_path(std::uint64_t bytes_per_ms, Millis round_trip) {
  constexpr std::uint64_t frame_bytes = 16'375;
  DeliveryWindow window;
  std::uint64_t sent = 0;
  std::uint64_t delivered = 0;
  std::uint64_t delivered_early = 0;
  std::uint64_t queued_max = 0;
  std::multimap<std::uint64_t, std::uint64_t> ping_at_byte;
  std::multimap<Instant, std::uint64_t> ack_at_time;
  window.on_ack(window.on_ping(Instant()), Instant() + round_trip);
  for (int step = 0; step < 20'000; ++step) {
    const auto now = Instant() + round_trip + Millis(step);
    const auto ping_if_wanted = [&] {
      if (window.wants_ping()) {
        ping_at_byte.emplace(sent, window.on_ping(now));
      }
    };
    while (!ack_at_time.empty() && ack_at_time.begin()->first <= now) {
      window.on_ack(ack_at_time.extract(ack_at_time.begin()).mapped(), now);
      ping_if_wanted();
    }
    while (window.is_open()) {
      window.on_sent(frame_bytes);
      sent += frame_bytes;
      ping_if_wanted();
    }
    delivered = std::min(sent, delivered + bytes_per_ms);
    delivered_early = step < 10'000 ? delivered : delivered_early;
    queued_max = std::max(queued_max, sent - delivered);
    while (!ping_at_byte.empty() && ping_at_byte.begin()->first <= delivered) {
      ack_at_time.emplace(now + round_trip, ping_at_byte.extract(ping_at_byte.begin()).mapped());
    }
  }
  return {
      static_cast<double>(delivered - delivered_early) / static_cast<double>(bytes_per_ms) / 1e4,
      queued_max};
}

TEST(DeliveryWindow, FillsThePathAndQueuesLittle) {
  for (const std::uint64_t bytes_per_ms : {100U, 1250U, 12'500U}) {
    for (const std::uint64_t round_trip_ms : {2U, 80U, 600U}) {
      SCOPED_TRACE(::testing::Message() << bytes_per_ms << " kB/s, " << round_trip_ms << " ms");
      const auto outcome = run_path(bytes_per_ms, Millis(round_trip_ms));
      EXPECT_GT(outcome.share_of_rate, 0.99);
      EXPECT_LT(outcome.queued_max,
                DeliveryWindow::bytes_min + 16'384 + bytes_per_ms * (2 * round_trip_ms + 500));
    }
  }
}

TEST(DeliveryWindow, DoesNotLimitAClientThatAcknowledgesNothing) {
  DeliveryWindow window;
  const auto number = window.on_ping(Instant());
  window.on_ack(number + 1, Instant());
  window.on_sent(1U << 30U);
  EXPECT_TRUE(window.is_open());
  EXPECT_FALSE(window.wants_ping() || window.is_acknowledged(number));
}

}  // namespace
}  // namespace hearth::http
