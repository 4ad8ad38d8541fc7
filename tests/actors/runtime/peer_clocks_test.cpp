#include "actors/runtime/peer_clocks.hpp"

#include "actors/runtime/compared_clock.hpp"
#include "messages/base/limits.hpp"
#include "tests/support/identities.hpp"
#include "tests/support/machine_bench.hpp"

#include <gtest/gtest.h>

namespace hearth {
namespace {

using namespace hearth::testing;

class PeerClocksTest : public ::testing::Test {
 protected:
  /// One whose clock is `ahead` of ours.
  void hear(std::uint64_t session, Millis ahead) { clocks.heard(session, some_day + ahead, now); }

  const Instant now{std::chrono::hours(1)};
  PeerClocks clocks;
};

TEST_F(PeerClocksTest, SaysNothingBeforeAnybodyWasHeard) {
  EXPECT_EQ(clocks.ahead(some_day, now), Millis(0));
}

TEST_F(PeerClocksTest, GoesByMostOfTheOthers) {
  hear(1, Millis(10));
  hear(2, std::chrono::days(-730));
  EXPECT_EQ(clocks.ahead(some_day, now), Millis(0)) << "one of two is wrong, and it is not ours";
  hear(3, Millis(-10));
  hear(4, std::chrono::days(730));
  EXPECT_EQ(clocks.ahead(some_day, now), Millis(0));
  hear(2, Millis(-10));
  EXPECT_EQ(clocks.ahead(some_day + Millis(5000), now), Millis(4990)) << "that was set right";
}

TEST_F(PeerClocksTest, NoticesAClockThatIsMovedWhileItsNodeRuns) {
  hear(1, Millis(0));
  const auto later = now + std::chrono::hours(5);
  EXPECT_EQ(clocks.ahead(some_day + std::chrono::hours(5), later), Millis(0));
  EXPECT_EQ(clocks.ahead(some_day + std::chrono::hours(3), later), std::chrono::hours(-2));
}

TEST_F(PeerClocksTest, CountForAsLongAsTheyAreConnected) {
  hear(1, Millis(-5000));
  hear(2, Millis(-5000));
  hear(3, Millis(0));
  clocks.lost(1);
  clocks.lost(2);
  EXPECT_EQ(clocks.ahead(some_day, now), Millis(0));
  clocks.lost_all();
  EXPECT_EQ(clocks.ahead(some_day + Millis(5000), now), Millis(0)) << "nobody says otherwise";
}

TEST_F(PeerClocksTest, AreBelievedWhereTwoOfThemAgree) {
  const auto wrong = some_day + limits::clock_tolerance + Millis(1);
  EXPECT_FALSE(clocks.refute(wrong, now));
  hear(1, Millis(0));
  EXPECT_FALSE(clocks.refute(wrong, now)) << "that one may be the one that is wrong";
  hear(2, Millis(0));
  EXPECT_TRUE(clocks.refute(wrong, now));
  hear(3, limits::clock_tolerance);
  EXPECT_FALSE(clocks.refute(wrong, now)) << "two against two";
  clocks.lost(3);
  EXPECT_TRUE(clocks.refute(some_day - limits::clock_tolerance - Millis(1), now));
  EXPECT_FALSE(clocks.refute(some_day + limits::clock_tolerance, now));
}

TEST_F(PeerClocksTest, TellTheNodeThatItsOwnIsWrong) {
  hear(1, Millis(0));
  hear(2, Millis(0));
  test::FixedClock own;
  const ComparedClock compared(own, clocks, [this] { return now; });
  own.time = some_day;
  EXPECT_TRUE(compared.trusted().ok());
  own.time = some_day - std::chrono::minutes(5);
  EXPECT_EQ(compared.ahead(), std::chrono::minutes(-5));
  ASSERT_FALSE(compared.trusted().ok());
  EXPECT_EQ(compared.trusted().error(),
            (Error{ErrorCode::clock_wrong,
                   "this machine's clock is 300 s behind those of the other nodes"}));
}

TEST(ClockError, IsSaidInWords) {
  EXPECT_EQ(clock_error_text(Millis(12'500)), "is 12 s ahead of");
  EXPECT_EQ(clock_error_text(std::chrono::days(-730)), "is 730 days behind");
  EXPECT_FALSE(is_clock_off(Millis(-1000)));
  EXPECT_TRUE(is_clock_off(Millis(-1001)));
}

}  // namespace
}  // namespace hearth
