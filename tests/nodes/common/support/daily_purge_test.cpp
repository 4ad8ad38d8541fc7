// Real threads; every wait is for something that must happen.

#include "nodes/common/support/files/daily_purge.hpp"

#include "nodes/common/support/files/burst_watch.hpp"

#include <gtest/gtest.h>

#include <array>
#include <atomic>
#include <chrono>
#include <future>
#include <thread>

namespace hearth {
namespace {

using namespace std::chrono_literals;

TEST(DailyPurge, ComesAgainAndAgain) {
  std::promise<void> third;
  int count = 0;
  const DailyPurge purge(
      [&](std::atomic<bool>&) {
        if (++count == 3) {
          third.set_value();
        }
      },
      1ms, 1ms);
  third.get_future().wait();
}

TEST(DailyPurge, DoesNothingBeforeItsTime) {
  using Clock = std::chrono::steady_clock;
  constexpr Millis first{50};
  std::promise<Clock::time_point> begun;
  const auto start = Clock::now();
  const DailyPurge purge([&](std::atomic<bool>&) { begun.set_value(Clock::now()); }, first, 1h);
  EXPECT_GE(begun.get_future().get() - start, first);
}

TEST(DailyPurge, ComesEarlyWhenHastenedButRestsNineteenTimesAsLongAsItWorked) {
  using Clock = std::chrono::steady_clock;
  std::array<std::promise<Clock::time_point>, 2> begun;
  std::size_t count = 0;
  DailyPurge purge([&](std::atomic<bool>&) {
    const auto now = Clock::now();
    begun.at(count++).set_value(now);
    while (Clock::now() - now < 5ms) {
      std::this_thread::yield();
    }
  });
  purge.hasten();
  const auto first = begun[0].get_future().get();
  purge.hasten();
  EXPECT_GE(begun[1].get_future().get() - first, 100ms);
}

TEST(BurstWatch, TellsOnceOfALargeRiseThatHasComeToRest) {
  BurstWatch watch;
  const Instant start{1h};
  EXPECT_FALSE(watch.has_ended(49, start));
  EXPECT_FALSE(watch.has_ended(49, start + 60s));
  EXPECT_FALSE(watch.has_ended(50, start + 61s));
  EXPECT_FALSE(watch.has_ended(51, start + 66s));
  EXPECT_FALSE(watch.has_ended(51, start + 71s));
  EXPECT_TRUE(watch.has_ended(51, start + 72s));
  EXPECT_FALSE(watch.has_ended(51, start + 90s));
}

TEST(DailyPurge, CancelsWhatIsUnderWayAndWaitsForIt) {
  std::promise<void> begun;
  bool is_done = false;
  {
    const DailyPurge purge(
        [&](std::atomic<bool>& cancelled) {
          begun.set_value();
          while (!cancelled) {
            std::this_thread::yield();
          }
          is_done = true;
        },
        0ms, 1h);
    begun.get_future().wait();
  }
  EXPECT_TRUE(is_done);
}

}  // namespace
}  // namespace hearth
