#include "nodes/cluster/relay/flow_window.hpp"

#include "nodes/cluster/relay/read_batcher.hpp"

#include <gtest/gtest.h>

namespace hearth {
namespace {

using namespace std::chrono_literals;

/// The window after ten seconds of a reader that takes `bytes_per_ms`, as far as the window allows.
std::size_t window_for(std::chrono::microseconds round_trip, std::uint64_t bytes_per_ms) {
  Instant now{1h};
  FlowWindow window(round_trip, now);
  for (int ms = 0; ms < 10'000; ++ms) {
    const auto allowed = window.bytes() * 1000 / static_cast<std::uint64_t>(round_trip.count());
    window.moved(std::min<std::uint64_t>(bytes_per_ms, allowed), now += 1ms);
  }
  return window.bytes();
}

TEST(FlowWindow, DoesNotGrowForAPhoneOnAMobileNetwork) {
  EXPECT_EQ(window_for(500us, 2500), FlowWindow::bytes_min);
  EXPECT_EQ(window_for(20ms, 2500), FlowWindow(20ms, {}).bytes());
}

TEST(FlowWindow, GrowsUntilItDoesNotLimitAFastReader) {
  EXPECT_EQ(window_for(50us, 1'000'000), FlowWindow::bytes_max);
  EXPECT_GE(window_for(20ms, 60'000), 20U * 60'000);
}

TEST(ReadBatcher, BatchesAStreamOnlyWhileItIsFastAndThenReadsItsTail) {
  Instant now{1h};
  ReadBatcher batcher;
  EXPECT_FALSE(batcher.moved(1, 1500, now));
  EXPECT_FALSE(batcher.due_at());
  EXPECT_TRUE(batcher.moved(1, 65'536, now));
  EXPECT_TRUE(batcher.due(now + 1ms).empty());
  EXPECT_TRUE(batcher.due(now += 2ms).at(0).is_fast);
  EXPECT_FALSE(batcher.moved(1, 1500, now));
  EXPECT_FALSE(batcher.due(now += 2ms).at(0).is_fast);
  EXPECT_FALSE(batcher.due_at());
}

}  // namespace
}  // namespace hearth
