#include "actors/client/credit_window.hpp"

#include <gtest/gtest.h>

#include <algorithm>

namespace hearth::client {
namespace {

using namespace std::chrono_literals;

/// Takes `bytes_per_s` for ten seconds from `now` on, and returns the last window.
std::uint64_t window_at_rate(CreditWindow& window, Instant& now, std::uint64_t bytes_per_s) {
  std::uint64_t last = 0;
  for (int step = 0; step < 1000; ++step) {
    now += 10ms;
    last = window.taken(bytes_per_s / 100, now);
  }
  return last;
}

TEST(CreditWindow, OpensAtLeastAsFastAsSlowStart) {
  for (const Millis round_trip : {10ms, 80ms, 150ms, 300ms, 600ms}) {
    Instant now{};
    CreditWindow window(round_trip, credit_max, now);
    for (std::uint64_t flight = 14'600; flight < credit_max; flight *= 2, now += round_trip) {
      EXPECT_GE(window.taken(flight, now), std::min(2 * flight, credit_max));
    }
  }
}

TEST(CreditWindow, FollowsTheBandwidthDelayProduct) {
  Instant now{};
  CreditWindow window(150ms, credit_max, now);
  EXPECT_NEAR(static_cast<double>(window_at_rate(window, now, 4'000'000)), 6 * 600'000, 100'000);
  EXPECT_EQ(window_at_rate(window, now, 12'500'000), credit_max);
  EXPECT_EQ(window_at_rate(window, now, 500'000), credit_min);
}

TEST(CreditWindow, HoldsThreeSecondsOfMediaAfterAnOpeningThatTookLong) {
  Instant now{};
  CreditWindow window(30s, credit_max, now);
  EXPECT_NEAR(static_cast<double>(window_at_rate(window, now, 1'000'000)), 3'000'000, 30'000);
}

TEST(CreditWindow, StartsSmallAgainAfterAPause) {
  Instant now{};
  CreditWindow window(150ms, credit_max, now);
  ASSERT_EQ(window_at_rate(window, now, 12'500'000), credit_max);
  EXPECT_EQ(window.taken(60'000, now + 1s), credit_min);
}

}  // namespace
}  // namespace hearth::client
