// What a replica does in production when a bug has broken one of its invariants.

#include "messages/base/invariant.hpp"
#include "tests/actors/replication/lone_replica.hpp"

#include <gtest/gtest.h>

#include <string>

namespace hearth::replication {

/// RaftSaboteur makes the mistakes that no input can cause.
struct RaftSaboteur {
  static void vote(RaftMachine& machine, const NodeId& candidate) {
    machine.hard_state_.vote = candidate;
    machine.send_when_durable(candidate, VoteReply{false, true});
  }
  static void lower_term(RaftMachine& machine) { --machine.hard_state_.term; }
};

namespace testing {
namespace {

class BrokenRaftInvariant : public ::testing::Test {
 public:
  void SetUp() override {
    set_invariants_fatal(false);
    set_invariant_log([](const std::string& /*message*/) {});
  }
  void TearDown() override {
    set_invariant_log(nullptr);
    set_invariants_fatal();
  }
};

TEST_F(BrokenRaftInvariant, ASecondVoteIsNeitherWrittenNorSent) {
  LoneReplica one(3, {1, node(3)});
  RaftSaboteur::vote(one.machine(), node(2));
  one.settle();
  EXPECT_EQ(one.disk().hard_state.vote, node(3));
  EXPECT_FALSE(one.last<VoteReply>());

  one.say(2, 2, VoteRequest{0, 0, false, true});
  EXPECT_TRUE(one.last<VoteReply>().value_or(VoteReply{}).granted);
}

TEST_F(BrokenRaftInvariant, TwoVotesOfOneTurnDoNotLeave) {
  LoneReplica one(3, {1, {}});
  RaftSaboteur::vote(one.machine(), node(2));
  RaftSaboteur::vote(one.machine(), node(3));
  one.settle();
  EXPECT_TRUE(one.disk().hard_state.vote.is_zero());
  EXPECT_FALSE(one.last<VoteReply>());
}

TEST_F(BrokenRaftInvariant, ADeposedLeaderReplacesNothingOnTheDisk) {
  LoneReplica one(3, {3, {}}, entries({1, 3}));
  one.sent.clear();
  RaftSaboteur::lower_term(one.machine());
  one.say(2, 2, Append{1, 1, 1, {entry(2, 2)}});
  one.say(3, 4, Append{2, 2, 1, {entry(3, 4)}});
  EXPECT_EQ(one.disk().hard_state.term, 3U);
  EXPECT_EQ(one.disk().term_at(2), 3U);
  EXPECT_TRUE(one.sent.empty());
}

TEST_F(BrokenRaftInvariant, WhatIsNotCommittedDoesNotCountAsApplied) {
  LoneReplica one(3, {1, {}}, entries({1, 1}));
  ASSERT_TRUE(one.machine().receive({node(2), node(1), 1, Append{2, 1, 1, {}}}, one.now).ok());
  one.machine().applied(2);
  EXPECT_EQ(one.machine().trim(2), 0U);
}

}  // namespace
}  // namespace testing
}  // namespace hearth::replication
