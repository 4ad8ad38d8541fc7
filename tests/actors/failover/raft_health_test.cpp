// How Raft adapts to slow lines and avoids slow disks.

#include "tests/actors/replication/lone_replica.hpp"

#include <gtest/gtest.h>

namespace hearth::replication::testing {
namespace {

using namespace std::chrono_literals;

/// Lets heartbeat intervals pass. Node 2 acknowledges everything; node 3 only answers heartbeats.
void lead_for(LoneReplica& one, Millis time) {
  for (const auto end = one.now + time; one.now < end;) {
    one.now += 200ms;
    one.machine().tick(one.now);
    one.say(2, 1, AppendAccepted{one.machine().log().last_index()});
    one.say(3, 1, HeartbeatReply{});
  }
}

TEST(RaftHealth, TheElectionTimeoutIsSevenRoundTripsWithinLimits) {
  LoneReplica one(3);
  for (const auto& [round_trip, timeout] :
       {std::pair(400ms, 2800ms), std::pair(60'000ms, 8000ms), std::pair(80ms, 1000ms)}) {
    one.machine().set_round_trip(round_trip);
    EXPECT_EQ(one.machine().election_timeout(), timeout);
  }
}

TEST(RaftHealth, AFollowerOnASlowLineBearsLongerSilence) {
  LoneReplica one(3);
  one.say(2, 1, Heartbeat{});
  one.machine().set_round_trip(400ms);
  one.machine().tick(one.now + 2700ms);
  EXPECT_EQ(one.machine().leader(), node(2));
  one.machine().tick(one.now + 4200ms);
  EXPECT_EQ(one.machine().role(), RaftRole::pre_candidate);
}

TEST(RaftHealth, ALeaderOnASlowLineBearsLongerSilence) {
  LoneReplica one(3);
  one.win();
  one.machine().set_round_trip(400ms);
  one.machine().tick(one.now + 2700ms);
  EXPECT_EQ(one.machine().role(), RaftRole::leader);
  one.machine().tick(one.now + 3000ms);
  EXPECT_EQ(one.machine().role(), RaftRole::follower);
}

TEST(RaftHealth, ALeaderThatSteppedDownStandsSoonThoughTheLineProvesSlow) {
  LoneReplica one(3);
  one.win();
  one.machine().tick(one.now + 1200ms);
  ASSERT_EQ(one.machine().role(), RaftRole::follower);
  one.machine().set_round_trip(800ms);
  one.machine().tick(one.now + 2800ms);
  EXPECT_EQ(one.machine().role(), RaftRole::pre_candidate);
}

TEST(RaftHealth, AFollowerAnswersItsOwnLeaderThatStandsAgain) {
  LoneReplica one(3);
  one.say(2, 1, Heartbeat{});
  one.say(3, 2, VoteRequest{9, 1, true, false});
  EXPECT_FALSE(one.last<VoteReply>());
  one.say(2, 2, VoteRequest{9, 1, true, false});
  EXPECT_TRUE(one.last<VoteReply>().value_or(VoteReply{}).granted);
}

TEST(RaftHealth, AVoterThatKeepsAskingInVainKeepsNobodyFromStanding) {
  LoneReplica one(3);
  for (int asked = 0; asked < 15; ++asked) {
    one.now += 200ms;
    one.machine().tick(one.now);
    one.say(2, 1, VoteRequest{0, 0, true, false});
    EXPECT_TRUE(one.last<VoteReply>().value_or(VoteReply{}).granted);
  }
  one.say(3, 1, VoteReply{true, true});
  EXPECT_EQ(one.machine().role(), RaftRole::candidate);
}

TEST(RaftHealth, AFollowerThatAnswersOnlyHeartbeatsLags) {
  LoneReplica one(3);
  one.win();
  lead_for(one, 2s);
  EXPECT_FALSE(one.machine().peers().at(0).lagged_at);
  EXPECT_TRUE(one.machine().peers().at(1).lagged_at);
}

TEST(RaftHealth, AnAvoidedLeaderHandsOverButNotToAnAvoidedPeer) {
  LoneReplica one(3);
  one.win();
  one.machine().avoid(node(1), one.now + 10s);
  one.machine().avoid(node(2), one.now + 3s);
  lead_for(one, 2s);
  EXPECT_FALSE(one.last<TimeoutNow>());
  lead_for(one, 1200ms);
  EXPECT_TRUE(one.last<TimeoutNow>());
}

}  // namespace
}  // namespace hearth::replication::testing
