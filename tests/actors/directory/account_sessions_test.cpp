// Sessions of an account: which command was done, and whose session makes room.

#include "actors/directory/account_sessions.hpp"

#include "messages/base/limits.hpp"
#include "tests/support/machine_bench.hpp"

#include <gtest/gtest.h>

#include <string>

namespace hearth::directory {
namespace {

using namespace std::chrono_literals;

const NodeId desk{{1}};
const NodeId phone{{2}};

class AccountSessionsTest : public ::testing::Test {
 protected:
  static SessionId id(std::uint8_t number) { return {{number}}; }
  ErrorCode open(std::uint8_t number, const NodeId& client = desk, bool by_password = false) {
    const auto opened = open_session(page, {id(number), client, by_password, false, 0, 0, 0}, now);
    return opened ? ErrorCode::none : opened.error().code;
  }
  AccountSession* find(std::uint8_t number, const NodeId& client = desk) {
    return find_open_session(page, id(number), client, now);
  }

  /// What a retry of each counter would hear: done, new, or too old.
  std::string heard(std::uint64_t from, std::uint64_t to) {
    std::string text;
    for (auto counter = from; counter <= to; ++counter) {
      const auto done = was_done(session, counter);
      text += !done ? 'o' : done.value() ? 'd' : 'n';
    }
    return text;
  }

  AccountPage page;
  AccountSession session;
  WallTime now = test::noon;
};

TEST_F(AccountSessionsTest, KnowsOfItsLastCommandsWhichWereDone) {
  EXPECT_EQ(heard(0, 2), "onn") << "counters begin with 1";
  note_done(session, 1, now);
  note_done(session, 4, now);
  EXPECT_EQ(heard(1, 5), "dnndn");
  note_done(session, 2, now);
  EXPECT_EQ(heard(1, 5), "ddndn") << "they may come in any order";
  note_done(session, 33, now);
  EXPECT_EQ(heard(1, 5), "odndn");
  EXPECT_EQ(heard(32, 34), "ndn");
  note_done(session, 1000, now);
  EXPECT_EQ(heard(968, 970), "onn");
  EXPECT_EQ(heard(999, 1001), "ndn");
}

TEST_F(AccountSessionsTest, IsOfOneClient) {
  EXPECT_EQ(open(1), ErrorCode::none);
  EXPECT_NE(find(1), nullptr);
  EXPECT_EQ(find(1, phone), nullptr);
  EXPECT_EQ(find(2), nullptr);
}

TEST_F(AccountSessionsTest, EndsWhenItWasNotUsedForLong) {
  EXPECT_EQ(open(1), ErrorCode::none);
  EXPECT_EQ(open(2, phone, true), ErrorCode::none);
  now += limits::login_life;
  EXPECT_EQ(find(2, phone), nullptr);
  now += limits::session_life - limits::login_life - 1ms;
  ASSERT_NE(find(1), nullptr);
  note_done(*find(1), 1, now);
  now += limits::session_life - 1ms;
  EXPECT_NE(find(1), nullptr);
  now += 1ms;
  EXPECT_EQ(find(1), nullptr);
}

TEST_F(AccountSessionsTest, OpenedAgainItKnowsWhatWasDone) {
  EXPECT_EQ(open(1), ErrorCode::none);
  note_done(*find(1), 1, now);
  find(1)->ended = true;
  EXPECT_EQ(find(1), nullptr);
  EXPECT_EQ(open(1), ErrorCode::none);
  EXPECT_EQ(page.sessions.size(), 1U);
  EXPECT_TRUE(was_done(*find(1), 1).value());
}

TEST_F(AccountSessionsTest, TheOneThatRestedLongestMakesRoomUnlessAllAreBusy) {
  for (std::uint8_t number = 1; number <= limits::account_sessions_max; ++number) {
    EXPECT_EQ(open(number), ErrorCode::none);
    now += 1s;
  }
  note_done(*find(1), 1, now);
  EXPECT_EQ(open(100), ErrorCode::limit_reached)
      << "what is on its way to a session must find it, or none";
  now += limits::request_budget_max;
  EXPECT_EQ(open(100), ErrorCode::none);
  EXPECT_EQ(page.sessions.size(), limits::account_sessions_max);
  EXPECT_NE(find(1), nullptr);
  EXPECT_EQ(find(2), nullptr);
}

TEST_F(AccountSessionsTest, WhoHasThePasswordKeepsNoManagerOut) {
  for (std::uint8_t number = 1; number <= limits::account_sessions_max; ++number) {
    EXPECT_EQ(open(number, phone, true), ErrorCode::none);
  }
  EXPECT_EQ(open(100), ErrorCode::none);
  EXPECT_EQ(open(101, phone, true), ErrorCode::none);
  EXPECT_EQ(page.sessions.size(), limits::account_sessions_max);
  EXPECT_NE(find(100), nullptr);
  EXPECT_NE(find(101, phone), nullptr);
}

}  // namespace
}  // namespace hearth::directory
