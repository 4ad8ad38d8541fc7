#include "nodes/home/auth/guess_pacer.hpp"

#include <gtest/gtest.h>

namespace hearth::gateway {
namespace {

constexpr Instant start{std::chrono::hours{1}};

TEST(GuessPacer, AGuesserGetsOneTurnInEachSpacingAndOthersDoNotWait) {
  GuessPacer pacer;
  for (std::size_t count = 0; count < GuessPacer::free_guesses; ++count) {
    EXPECT_EQ(pacer.delay_for("guesser", start), Millis{0});
    EXPECT_FALSE(pacer.was_wrong("guesser", start));
  }
  for (Millis turn{0}; turn <= GuessPacer::delay_max; turn += GuessPacer::spacing) {
    EXPECT_EQ(pacer.delay_for("guesser", start), turn);
  }
  EXPECT_EQ(pacer.delay_for("guesser", start), std::nullopt);
  EXPECT_EQ(pacer.delay_for("other", start), Millis{0});
  EXPECT_TRUE(pacer.was_wrong("guesser", start));
  EXPECT_FALSE(pacer.was_wrong("guesser", start + GuessPacer::window));
}

TEST(GuessPacer, ManySourcesNeitherGrowTheTableNorDelayANewOne) {
  GuessPacer pacer;
  for (std::size_t number = 0; number < GuessPacer::sources_max + 100; ++number) {
    pacer.was_wrong(std::to_string(number), start + Millis(number));
  }
  EXPECT_EQ(pacer.size(), GuessPacer::sources_max);
  EXPECT_EQ(pacer.delay_for("new", start), Millis{0});
}

}  // namespace
}  // namespace hearth::gateway
