// Changes that a manager does not sign: in which session they go out, and what of a retry.

#include "actors/client/manager_machine.hpp"
#include "messages/base/limits.hpp"
#include "messages/envelope/codec.hpp"
#include "tests/support/identities.hpp"

#include <gtest/gtest.h>

#include <deque>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace hearth::client {
namespace {

using directory::ChangeAccount;
using hearth::testing::identity_of;

const NodeId near{{1}};
const NodeId far{{2}};

class ManagerChanges : public ::testing::Test {
 protected:
  void take(ManagerMachine::Effects effects) {
    for (auto& ask : effects.asks) {
      asks.push_back(std::move(ask));
    }
    for (auto& answer : effects.commands) {
      answers.push_back(std::move(answer));
    }
  }
  void call(const std::string& name, std::optional<Millis> within = {}) {
    const DirectoryQuestion change{ChangeAccount{name, {}, {}}};
    take(machine.step(AccountCommand{++commands, change, within}, {}));
  }
  /// Time has passed since the calls.
  void end(Millis time) { take(machine.step(TimerFired{2}, Instant{time})); }
  void answer(const Ask& ask, Result<Envelope> told) {
    take(machine.step(Answered{ask.token, std::move(told)}, {}));
  }
  void accept(const Ask& ask) { answer(ask, pack({}, Accepted{})); }
  void wait() { take(machine.step(TimerFired{1}, {})); }

  /// The next that the machine asks for.
  Ask next() {
    EXPECT_FALSE(asks.empty());
    auto ask = asks.empty() ? Ask{} : std::move(asks.front());
    if (!asks.empty()) {
      asks.pop_front();
    }
    return ask;
  }
  /// The session that the next ask opens.
  SessionId open() {
    const auto ask = next();
    const auto command = unpack<directory::LogIn>(ask.envelope);
    EXPECT_TRUE(command);
    answer(ask, pack({}, directory::LoggedIn{}));
    return command ? command.value().session : SessionId{};
  }
  static RequestId id_of(const Ask& ask) { return header_of(ask.envelope).value().request; }
  static std::string name_in(const Ask& ask) {
    return unpack<ChangeAccount>(ask.envelope).value().display_name.value();
  }
  /// Of the next answer.
  ErrorCode outcome() {
    if (answers.empty()) {
      ADD_FAILURE() << "no answer";
      return ErrorCode::none;
    }
    const auto told = std::move(answers.front().answer);
    answers.erase(answers.begin());
    return told ? ErrorCode::none : told.error().code;
  }

  ManagerMachine machine{identity_of(2), {near, far}};
  std::deque<Ask> asks;
  std::vector<AccountAnswer> answers;
  std::uint64_t commands = 0;
};

TEST_F(ManagerChanges, EndInTimeAndTellWhetherTheyMayHaveHappened) {
  constexpr Millis budget{10'000};
  call("never sent", budget);
  answer(next(), Error{ErrorCode::no_quorum, {}});
  end(budget);
  EXPECT_EQ(outcome(), ErrorCode::no_quorum);
  wait();
  answer(next(), Error{ErrorCode::no_quorum, {}});
  wait();
  EXPECT_TRUE(asks.empty()) << "nobody wants the session any more";
  call("under way", budget);
  open();
  const auto late = next();
  end(budget);
  EXPECT_EQ(outcome(), ErrorCode::outcome_unknown);
  accept(late);
  EXPECT_TRUE(answers.empty());
}

TEST_F(ManagerChanges, GoOutInOneSessionUnderCountersThatRise) {
  call("one");
  call("two");
  const auto session = open();
  EXPECT_FALSE(session.is_zero());
  const auto first = next();
  EXPECT_EQ(id_of(first), (RequestId{session, 1}));
  EXPECT_EQ(id_of(next()), (RequestId{session, 2}));
  accept(first);
  EXPECT_EQ(outcome(), ErrorCode::none);
  call("three");
  EXPECT_EQ(id_of(next()), (RequestId{session, 3}));
}

TEST_F(ManagerChanges, AreTriedAgainUnderTheSameId) {
  call("one");
  open();
  const auto first = next();
  EXPECT_EQ(first.to, near);
  answer(first, Error{ErrorCode::timed_out, {}});
  EXPECT_TRUE(answers.empty());
  wait();
  const auto again = next();
  EXPECT_EQ(again.to, far);
  EXPECT_EQ(id_of(again), id_of(first));
  EXPECT_EQ(name_in(again), "one");
  accept(again);
  ASSERT_EQ(answers.size(), 1U);
  EXPECT_EQ(answers[0].tries, 2U);
}

TEST_F(ManagerChanges, AreNotMoreAtATimeThanASessionRemembers) {
  for (std::uint64_t i = 0; i < limits::session_commands_max + 2; ++i) {
    call("name");
  }
  open();
  ASSERT_EQ(asks.size(), limits::session_commands_max);
  const auto first = next();
  accept(next());
  EXPECT_EQ(asks.size(), limits::session_commands_max - 2) << "the first is still under way";
  accept(first);
  EXPECT_EQ(asks.size(), limits::session_commands_max);
}

TEST_F(ManagerChanges, BeginAnewWhereTheSessionHasEndedUnlessTheyMayHaveBeenDone) {
  call("one");
  const auto ended = open();
  const auto once = next();
  call("two");
  const auto twice = next();
  answer(twice, Error{ErrorCode::timed_out, {}});
  wait();
  answer(next(), Error{ErrorCode::session_ended, {}});
  EXPECT_EQ(outcome(), ErrorCode::outcome_unknown);
  answer(once, Error{ErrorCode::session_ended, {}});
  EXPECT_TRUE(answers.empty());
  const auto session = open();
  EXPECT_NE(session, ended);
  const auto again = next();
  EXPECT_EQ(id_of(again), (RequestId{session, 1}));
  EXPECT_EQ(name_in(again), "one");
}

TEST_F(ManagerChanges, AreAllRefusedWhereTheDeviceIsNoManager) {
  call("one");
  call("two");
  answer(next(), Error{ErrorCode::not_allowed, {}});
  EXPECT_EQ(outcome(), ErrorCode::not_allowed);
  EXPECT_EQ(outcome(), ErrorCode::not_allowed);
  call("three");
  EXPECT_TRUE(unpack<directory::LogIn>(next().envelope)) << "it may be one by now";
}

}  // namespace
}  // namespace hearth::client
