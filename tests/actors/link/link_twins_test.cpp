// Two processes with the keys of one node.

#include "tests/support/link_world.hpp"

#include <gtest/gtest.h>

namespace hearth::link {
namespace {

using namespace hearth::testing;

class LinkTwins : public ::testing::Test {
 protected:
  /// A process with the keys of `self` that began `age` ago.
  LinkNode& run(LinkSelf self, const std::string& host, std::uint64_t number, Millis age) {
    self.run = number;
    self.started = world.now - age;
    return world.add(self, host);
  }
  void connect(LinkNode& from, const LinkNode& to) {
    world.order(from, Dial{to.id()});
    world.run();
  }
  static ErrorCode end_of(const LinkNode& node) {
    return node.must_stop ? node.must_stop->code : ErrorCode::none;
  }

  static constexpr Millis hour{3'600'000};
  static constexpr Millis minute{60'000};

  LinkWorld world;
  LinkNode& judge = run(directory_a, "directory-a", 1, hour);
};

TEST_F(LinkTwins, LeavesTheElderAloneAndStopsTheCopy) {
  auto& elder = run(directory_b, "directory-b", 2, hour);
  connect(elder, judge);
  const auto session = judge.up.at(elder.id()).session;
  auto& copy = run(directory_b, "10.0.0.7", 3, minute);
  connect(copy, judge);
  ASSERT_EQ(end_of(copy), ErrorCode::duplicate_identity);
  EXPECT_NE(copy.must_stop->detail.find("at directory-b,"), std::string::npos)
      << copy.must_stop->detail;
  EXPECT_EQ(judge.rejected[Rejection::duplicate], 1);
  EXPECT_EQ(judge.up.at(elder.id()).session, session);
  EXPECT_TRUE(judge.downs.empty() && elder.downs.empty());
  EXPECT_EQ(end_of(elder), ErrorCode::none);
}

TEST_F(LinkTwins, GivesTheElderItsPlaceWhereTheCopyWasFirst) {
  auto& copy = run(directory_b, "10.0.0.7", 3, minute);
  connect(copy, judge);
  ASSERT_TRUE(copy.is_up(judge));
  auto& elder = run(directory_b, "directory-b", 2, hour);
  connect(elder, judge);
  EXPECT_EQ(end_of(copy), ErrorCode::duplicate_identity);
  EXPECT_EQ(end_of(elder), ErrorCode::none);
  EXPECT_TRUE(elder.is_up(judge));
  EXPECT_EQ(judge.up.at(elder.id()).handshake_hash, elder.up.at(judge.id()).handshake_hash);
}

TEST_F(LinkTwins, TakesNoRestartForACopy) {
  auto& before = run(directory_b, "directory-b", 2, hour);
  connect(before, judge);
  before.reads = false;  // its machine has lost power, and nobody has told the others
  auto& again = run(directory_b, "directory-b", 3, Millis(0));
  connect(again, judge);
  EXPECT_FALSE(again.is_up(judge));
  world.pass(Millis(1200));
  EXPECT_TRUE(again.is_up(judge));
  EXPECT_EQ(judge.up.at(again.id()).handshake_hash, again.up.at(judge.id()).handshake_hash);
  EXPECT_EQ(end_of(again), ErrorCode::none);
}

TEST_F(LinkTwins, LetsAProcessConnectAnew) {
  auto& node = run(directory_b, "directory-b", 2, hour);
  connect(node, judge);
  const auto session = judge.up.at(node.id()).session;
  RawPeer again(world, judge, node.self);
  EXPECT_NE(judge.up.at(node.id()).session, session);
  EXPECT_EQ(judge.rejected[Rejection::duplicate], 0);
}

TEST_F(LinkTwins, ChoosesTheSameOneEverywhereWhereBothAreAsOld) {
  auto& other_judge = run(super_peer, "super-peer", 9, hour);
  auto& first = run(home_pc, "192.0.2.5", 5, minute);
  auto& second = run(home_pc, "192.0.2.6", 6, minute + Millis(1000));
  connect(first, judge);
  connect(second, other_judge);
  connect(second, judge);
  connect(first, other_judge);
  EXPECT_EQ(end_of(first), ErrorCode::none);
  ASSERT_EQ(end_of(second), ErrorCode::duplicate_identity);
  EXPECT_EQ(second.must_stop->detail.find("192.0.2"), std::string::npos) << "where a home is";
}

/// One measures 2 s between their ages, the other one less: both are told to end.
TEST_F(LinkTwins, EndsOneOfTwoWhereJudgesDisagree) {
  auto& other_judge = run(super_peer, "super-peer", 9, hour);
  auto& smaller = run(home_pc, "192.0.2.5", 5, minute);
  auto& larger = run(home_pc, "192.0.2.6", 6, minute + Millis(2000));
  connect(larger, judge);
  connect(smaller, other_judge);
  connect(smaller, judge);
  EXPECT_EQ(judge.rejected[Rejection::duplicate], 1);
  EXPECT_EQ(end_of(smaller), ErrorCode::none) << "it may be the one that stays";
  world.pass(Millis(900));
  connect(larger, other_judge);
  ASSERT_EQ(end_of(larger), ErrorCode::duplicate_identity);
  world.cut(larger, judge);
  larger.reads = false;
  world.pass(Millis(10'000));
  EXPECT_EQ(end_of(smaller), ErrorCode::none);
  EXPECT_TRUE(smaller.is_up(judge) && smaller.is_up(other_judge));
}

TEST_F(LinkTwins, StopsACopyWithTheSmallerNumberALittleLater) {
  auto& elder = run(directory_b, "directory-b", 3, hour);
  connect(elder, judge);
  auto& copy = run(directory_b, "10.0.0.7", 2, minute);
  connect(copy, judge);
  EXPECT_EQ(end_of(copy), ErrorCode::none);
  world.pass(Millis(11'000));
  EXPECT_EQ(end_of(copy), ErrorCode::duplicate_identity);
  EXPECT_EQ(end_of(elder), ErrorCode::none);
  EXPECT_TRUE(elder.is_up(judge));
}

TEST_F(LinkTwins, LetsOnlyDirectoriesEndADirectory) {
  FrameHeader header;
  header.kind = FrameKind::duplicate;
  RawPeer liar(world, judge, super_peer);
  liar.say(header, {});
  EXPECT_TRUE(liar.is_closed());
  EXPECT_EQ(judge.rejected[Rejection::not_allowed], 1);
  RawPeer garbler(world, judge, directory_b);
  garbler.say(header, Bytes{'\n'});
  EXPECT_TRUE(garbler.is_closed());
  EXPECT_EQ(judge.rejected[Rejection::malformed], 1);
  EXPECT_EQ(end_of(judge), ErrorCode::none);
}

}  // namespace
}  // namespace hearth::link
