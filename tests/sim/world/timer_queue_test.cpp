#include "sim/world/timer_queue.hpp"

#include "sim/random.hpp"

#include <gtest/gtest.h>

#include <map>

namespace hearth::sim {
namespace {

TEST(TimerQueue, KeepsTheOrderOfAMultimap) {
  Random random(1);
  TimerQueue queue;
  std::multimap<Instant, int> expected;
  Instant now;
  int ran = -1;
  for (int task = 0; task < 20'000 || !expected.empty(); ++task) {
    if (task < 20'000 && (expected.empty() || random.chance(0.5))) {
      const auto at = now + Millis(random.below(random.chance(0.9) ? 50 : 5000));
      queue.push(at, [&ran, task] { ran = task; });
      expected.emplace(at, task);
    } else {
      now = queue.next();
      queue.pop()();
      const auto first = expected.extract(expected.begin());
      ASSERT_EQ(std::pair(now, ran), std::pair(first.key(), first.mapped()));
    }
  }
  EXPECT_EQ(queue.next(), Instant::max());
}

}  // namespace
}  // namespace hearth::sim
