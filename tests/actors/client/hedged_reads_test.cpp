#include "actors/client/hedged_reads.hpp"

#include "messages/directory/directory_messages.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/envelope/header.hpp"

#include <gtest/gtest.h>

#include <optional>
#include <vector>

namespace hearth::client {
namespace {

using namespace std::chrono_literals;

class HedgedReadsTest : public ::testing::Test {
 protected:
  static Envelope answer() { return pack({}, directory::HomesListed{}); }

  template <class Message>
  void ask(std::uint64_t token, const Message& message, bool is_awaited = true) {
    Header header;
    header.to = {near, "accounts"};
    const Ask first{token, near, 3s, link::TrafficClass::command, pack(header, message)};
    reads.follow(first, is_awaited, now);
  }
  std::vector<Ask> pass(Millis time) {
    now += time;
    return reads.due(both, now);
  }
  std::optional<Answered> settle(std::uint64_t token, Result<Envelope> answer) {
    return reads.settle({token, std::move(answer)}, both, now);
  }

  const NodeId near{{1}};
  const NodeId next{{2}};
  const std::vector<NodeId> both{near, next};
  HedgedReads reads;
  Instant now{1h};
};

TEST_F(HedgedReadsTest, AsksTheNextDirectoryWhereTheFirstIsSlow) {
  ask(7, directory::RequestTicket{NodeId{{9}}});
  EXPECT_TRUE(pass(HedgedReads::patience_most - 1ms).empty());
  EXPECT_EQ(reads.wake_at(), now + 1ms);
  const auto second = pass(1ms);
  ASSERT_EQ(second.size(), 1U);
  EXPECT_EQ(second[0].to, next);
  EXPECT_EQ(header_of(second[0].envelope).value().to.node, next);
  EXPECT_EQ(unpack<directory::RequestTicket>(second[0].envelope).value().home, NodeId{{9}});
  const auto told = settle(second[0].token, answer());
  ASSERT_TRUE(told);
  EXPECT_EQ(told->token, 7U);
  EXPECT_FALSE(settle(7, answer())) << "the other one is forgotten";
  EXPECT_EQ(reads.wake_at(), Instant::max());
}

TEST_F(HedgedReadsTest, AsksTheNextDirectoryWhereTheClockOfTheFirstIsWrong) {
  ask(7, directory::RequestTicket{NodeId{{9}}});
  EXPECT_FALSE(settle(7, Error{ErrorCode::clock_wrong, ""}));
  const auto second = pass(0ms);
  ASSERT_EQ(second.size(), 1U);
  EXPECT_EQ(second[0].to, next);
}

TEST_F(HedgedReadsTest, AsksTheNextDirectoryForAllThatASilentOneOwes) {
  ask(7, directory::ListHomes{}, false);
  ask(8, directory::RequestTicket{NodeId{{9}}});
  reads.fell_silent(next);
  EXPECT_TRUE(pass(0ms).empty());
  reads.fell_silent(near);
  EXPECT_EQ(pass(0ms).size(), 2U);
  EXPECT_TRUE(pass(1s).empty());
}

TEST_F(HedgedReadsTest, LearnsHowLongAnswersTake) {
  for (std::uint64_t token = 1; token <= 20; ++token) {
    ask(token, directory::ListHomes{});
    EXPECT_TRUE(pass(150ms).empty());
    EXPECT_TRUE(settle(token, answer()));
  }
  ask(21, directory::ListHomes{});
  EXPECT_TRUE(pass(149ms).empty());
  EXPECT_EQ(pass(1ms).size(), 1U);
}

TEST_F(HedgedReadsTest, AsksTwiceAtMostOnceInTwentyTimes) {
  std::size_t hedges = 0;
  for (std::uint64_t token = 1; token <= 200; ++token) {
    ask(token, directory::ListHomes{});
    const auto second = pass(HedgedReads::patience_most);
    hedges += second.size();
    for (const auto& each : second) {
      static_cast<void>(settle(each.token, answer()));
    }
    static_cast<void>(settle(token, answer()));
  }
  EXPECT_LE(hedges, 1 + 200 / HedgedReads::reads_a_hedge);
  EXPECT_GE(hedges, 200 / HedgedReads::reads_a_hedge);
}

TEST_F(HedgedReadsTest, AsksTheNextOneAtOnceWhereTheFirstCannotSay) {
  ask(1, directory::ListHomes{}, false);
  EXPECT_FALSE(settle(1, Error{ErrorCode::no_quorum, {}}));
  const auto second = pass(0ms);
  ASSERT_EQ(second.size(), 1U);
  const auto told = settle(second[0].token, Error{ErrorCode::no_quorum, {}});
  ASSERT_TRUE(told);
  EXPECT_EQ(told->answer.error().code, ErrorCode::no_quorum) << "there is nobody else";
}

TEST_F(HedgedReadsTest, WaitsForTheOtherWhereOneOfTwoFails) {
  ask(1, directory::ListHomes{});
  const auto second = pass(HedgedReads::patience_most);
  ASSERT_EQ(second.size(), 1U);
  EXPECT_FALSE(settle(1, Error{ErrorCode::unreachable, {}}));
  EXPECT_TRUE(pass(1s).empty());
  ASSERT_TRUE(settle(second[0].token, answer()));
}

TEST_F(HedgedReadsTest, ARefusalIsAnAnswer) {
  ask(1, directory::RequestTicket{});
  EXPECT_TRUE(settle(1, Error{ErrorCode::home_unknown, {}}));
  ask(2, directory::RequestTicket{});
  EXPECT_TRUE(settle(2, Error{ErrorCode::overloaded, {}})) << "two would be worse than one";
  EXPECT_TRUE(pass(1s).empty());
}

TEST_F(HedgedReadsTest, LeavesAloneWhatNobodyWaitsForAndWhatIsNoRead) {
  ask(1, directory::ListHomes{}, false);
  ask(2, directory::AppendEvent{});
  ask(3, directory::FetchChain{});
  EXPECT_TRUE(pass(10s).empty());
  const auto told = settle(2, Error{ErrorCode::no_quorum, {}});
  ASSERT_TRUE(told) << "a command is the machine's to repeat";
  EXPECT_EQ(told->token, 2U);
}

}  // namespace
}  // namespace hearth::client
