#include "nodes/drills/live/account_history.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace hearth::drill {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using Kind = AccountLine::Kind;

class AccountHistoryTest : public ::testing::Test {
 protected:
  static Instant at(Millis time) { return Instant{} + 1h + time; }

  void rename(std::uint64_t command, std::uint64_t name, Millis from) {
    history_.take({Kind::renames, command, 1, 0, name, at(from)});
  }
  void read(std::uint64_t command, Millis from) {
    history_.take({Kind::reads, command, 1, 0, 0, at(from)});
  }
  void answer(std::uint64_t command, std::uint64_t length, std::uint64_t name, Millis when) {
    history_.take({Kind::answered, command, 1, length, name, at(when)});
  }
  /// At the end, the account has this event, and all is told.
  void keep(std::uint64_t length, std::uint64_t name) {
    history_.take({Kind::kept, 0, 1, length, name, at(1min)});
  }
  void end() { history_.take({Kind::whole, 0, 1, 0, 0, at(1min)}); }

  RunOutcome judged(Tolerance tolerance = Tolerance::within) {
    RunOutcome outcome;
    history_.judge(at(0s), tolerance, outcome);
    return outcome;
  }

  AccountHistory history_;
};

TEST_F(AccountHistoryTest, HasNothingToSayBeforeAnybodyCommanded) {
  for (const auto* probe :
       {"directory.success_ratio", "directory.commit_p99", "directory.acked_lost"}) {
    EXPECT_FALSE(history_.probe(probe, at(0s))) << probe;
  }
}

TEST_F(AccountHistoryTest, CountsWhoWaitsTooLongAmongThoseThatFailed) {
  rename(1, 11, 0s);
  answer(1, 1, 11, 30ms);
  read(2, 1s);
  EXPECT_EQ(history_.probe("directory.success_ratio", at(2s)), 1);
  EXPECT_EQ(history_.probe("directory.commit_p99", at(2s)), 1000) << "and counting";
  EXPECT_EQ(history_.probe("directory.success_ratio", at(7s)), 0.5);
  history_.take({Kind::failed, 2, 1, 0, 0, at(8s)});
  EXPECT_EQ(history_.probe("directory.success_ratio", at(8s)), 0.5);
  EXPECT_EQ(history_.probe("directory.commit_p99", at(8s)), 30);
}

TEST_F(AccountHistoryTest, HoldsWhereEverythingIsInOneOrder) {
  rename(1, 11, 0s);
  rename(2, 12, 0s);  // Without an answer: it came to something all the same.
  answer(1, 2, 11, 1s);
  read(3, 2s);
  answer(3, 2, 11, 3s);
  keep(1, 12);
  keep(2, 11);
  end();
  const auto outcome = judged();
  EXPECT_THAT(outcome.lost_events, IsEmpty());
  EXPECT_THAT(outcome.violations, IsEmpty());
  EXPECT_THAT(outcome.waiting_for, IsEmpty());
  EXPECT_EQ(outcome.counters.at("account commands"), 3U);
}

TEST_F(AccountHistoryTest, FindsWhatAReaderMissed) {
  rename(1, 11, 0s);
  answer(1, 1, 11, 1s);
  read(2, 2s);
  answer(2, 0, 0, 3s);
  EXPECT_EQ(history_.probe("directory.acked_lost", at(3s)), 1);
  keep(1, 11);
  end();
  const auto outcome = judged();
  ASSERT_EQ(outcome.lost_events.size(), 1U);
  EXPECT_EQ(outcome.lost_events[0].at, 1s);
  ASSERT_EQ(outcome.violations.size(), 2U);
  EXPECT_EQ(outcome.violations[0].promise, "P1");
  EXPECT_EQ(outcome.violations[1].promise, "P2");
  EXPECT_THAT(outcome.violations[1].message, HasSubstr("read -> name 0 by event 0"));
}

TEST_F(AccountHistoryTest, FindsWhatIsGoneAtTheEnd) {
  rename(1, 11, 0s);
  answer(1, 1, 11, 1s);
  rename(2, 12, 2s);
  answer(2, 2, 12, 3s);
  keep(1, 11);
  end();
  const auto outcome = judged(Tolerance::beyond);
  ASSERT_EQ(outcome.lost_events.size(), 1U);
  EXPECT_EQ(outcome.lost_events[0].id, "event 2");
  EXPECT_THAT(outcome.violations, IsEmpty()) << "beyond what is promised it is only listed";
}

TEST_F(AccountHistoryTest, SaysWhichAccountsCouldNotBeRead) {
  rename(1, 11, 0s);
  answer(1, 1, 11, 1s);
  const auto outcome = judged();
  EXPECT_THAT(outcome.lost_events, IsEmpty());
  EXPECT_THAT(outcome.waiting_for, ::testing::ElementsAre("account 1 to be read"));
}

}  // namespace
}  // namespace hearth::drill
