// Defects of other implementations, as tests of this one: of libraft 0.15.0, which lost
// acknowledged entries, and a race of asynchronous writes that etcd-io/raft describes. The
// transcripts commit_of_the_own_term_only, stale_tail_is_not_acknowledged, commit_waits_for_nobody,
// transfer_gives_no_second_vote and aba_race tell the same of whole groups.

#include "tests/actors/replication/lone_replica.hpp"

#include <gtest/gtest.h>

namespace hearth::replication::testing {
namespace {

/// Figure 8 of the paper: an entry of an earlier term on a majority can still be replaced.
TEST(LibraftDefect1, EntriesOfEarlierTermsAreNotCommittedByCounting) {
  LoneReplica one(5, {2, {}}, entries({1, 2}));
  one.win();
  for (std::uint8_t peer = 2; peer <= 5; ++peer) {
    one.say(peer, 3, AppendAccepted{2});
  }
  EXPECT_EQ(one.machine().committed(), 0U);
  one.say(2, 3, AppendAccepted{3});
  one.say(3, 3, AppendAccepted{3});
  EXPECT_EQ(one.machine().committed(), 3U);
}

/// A tail that the leader never saw counts as nothing, however long the leader's log becomes.
TEST(LibraftDefect2, ATailThatWasNotComparedIsNotAcknowledged) {
  LoneReplica one(3, {1, {}}, entries({1, 1, 1, 1}));
  one.say(2, 2, Append{1, 1, 1, {}});
  EXPECT_EQ(one.last<AppendAccepted>()->index, 1U);
  one.say(2, 2, Heartbeat{4, 1, {}});
  EXPECT_EQ(one.machine().committed(), 1U);  // nor committed
}

TEST(LibraftDefect2, ALeaderBelievesNoAcknowledgementBeyondItsLog) {
  LoneReplica one(3);
  one.win();
  const Message lie{node(2), node(1), 1, AppendAccepted{5}};
  const auto received = one.machine().receive(lie, one.now);
  ASSERT_FALSE(received.ok());
  EXPECT_EQ(received.error().code, ErrorCode::message_malformed);
  EXPECT_EQ(one.machine().committed(), 0U);
}

/// libraft committed only at its own newest sync: never, while entries kept coming.
TEST(LibraftDefect3, EntriesAreCommittedWhileOthersAreOnTheirWay) {
  LoneReplica one(3);
  one.win();
  const Payload payload = std::make_shared<const Bytes>(1, 'p');
  for (Index index = 1; index <= 100; ++index) {
    ASSERT_EQ(one.machine().propose({&payload, 1}), Refusal::none);
    one.turn();  // under way to the disk and to the others
    one.say(2, 1, AppendAccepted{index});
    EXPECT_EQ(one.machine().committed(), index);
    ASSERT_EQ(one.machine().propose({&payload, 1}), Refusal::none);
  }
}

TEST(LibraftDefect4, ATransfereeGetsNoSecondVoteInATerm) {
  LoneReplica one(3, {1, node(3)});
  one.say(2, 1, VoteRequest{5, 0, false, true});
  EXPECT_FALSE(one.last<VoteReply>()->granted);
  EXPECT_EQ(one.disk().hard_state.vote, node(3));
}

/// The first write ends when the log already holds an entry of the same index and term that came
/// with the third: the second may still be what a crash leaves.
TEST(AbaRace, TheEndOfAnOvertakenWriteSaysNothing) {
  LoneReplica one(3);
  const auto say = [&one](std::uint8_t from, Term term, const Entry& only) {
    const Message message{node(from), node(1), term, Append{0, 0, 0, {only}}};
    ASSERT_TRUE(one.machine().receive(message, one.now).ok());
    one.turn();
  };
  say(2, 1, entry(1, 1));
  say(3, 2, entry(1, 2));
  say(2, 3, entry(1, 1));
  for (const WriteNumber number : {1U, 2U}) {
    one.machine().persisted(number, one.now);
    one.turn();
    EXPECT_EQ(one.machine().stable(), 0U);
    EXPECT_TRUE(one.all<AppendAccepted>().empty());
  }
  one.machine().persisted(3, one.now);
  one.turn();
  EXPECT_EQ(one.last<AppendAccepted>()->index, 1U);
}

/// The chunks of a snapshot must still be there when the write that switches to it is done, and
/// chunks of a turn are staged before its write.
TEST(Snapshots, NoOtherOneIsStagedInTheTurnThatInstallsOne) {
  LoneReplica one(3);
  const auto chunk = [&one](std::uint8_t from, Term term, const SnapshotChunk& said) {
    ASSERT_TRUE(one.machine().receive({node(from), node(1), term, said}, one.now).ok());
  };
  chunk(2, 1, {{{5, 1}, voters(3)}, 0, 1});
  chunk(3, 2, {{{9, 1}, voters(3)}, 0, 2});
  one.settle();
  EXPECT_EQ(one.nonsense(), "");
  EXPECT_EQ(one.disk().base.id.index, 5U);
  chunk(3, 2, {{{9, 1}, voters(3)}, 0, 2});  // comes again
  chunk(3, 2, {{{9, 1}, voters(3)}, 1, 2});
  one.settle();
  EXPECT_EQ(one.disk().base.id.index, 9U);
}

/// A large state is cut into chunks over many turns, and nothing else may happen meanwhile.
TEST(Snapshots, OneThatWasOpenedIsSentThoughAHeartbeatComesFirst) {
  LoneReplica one(3);
  one.win();
  one.say(2, 1, AppendAccepted{1});
  ASSERT_EQ(one.machine().trim(1), 1U);
  one.say(3, 1, HeartbeatReply{});  // it lives, and has nothing
  one.machine().snapshot_opened(1, 1);
  one.sent.clear();
  one.pass(Millis(100));
  const auto chunk = one.last<SnapshotChunk>();
  ASSERT_TRUE(chunk);
  EXPECT_EQ(chunk->snapshot.id.index, 1U);
}

/// It lacks few entries and a whole state: the leader would have no majority until it has that.
TEST(Snapshots, NobodyGetsAVoteWhoLacksOne) {
  auto members = voters(2);
  members.members.push_back({node(3), false, 0});
  LoneReplica one(members, {}, {});
  one.win();
  one.say(2, 1, AppendAccepted{1});
  ASSERT_EQ(one.machine().trim(1), 1U);
  one.say(3, 1, HeartbeatReply{});
  auto next = members;
  next.members.back().votes = true;
  EXPECT_EQ(one.machine().change(next, one.now), Refusal::learner_behind);
  one.say(3, 1, AppendAccepted{1});
  EXPECT_EQ(one.machine().change(next, one.now), Refusal::none);
}

/// A busy machine answers late, and would get the same snapshot opened for it again and again.
TEST(Snapshots, OneThatWasOpenedIsKeptForWhoIsSilentForAWhile) {
  LoneReplica one(3);
  one.win();
  one.say(2, 1, AppendAccepted{1});
  ASSERT_EQ(one.machine().trim(1), 1U);
  one.say(3, 1, HeartbeatReply{});
  one.machine().snapshot_opened(1, 1);
  for (Millis silence{0}; silence < RaftOptions().election_timeout * 3; silence += Millis(100)) {
    one.pass(Millis(100));
    one.say(2, 1, HeartbeatReply{});
  }
  EXPECT_TRUE(one.machine().sends_snapshot());
  one.sent.clear();
  one.say(3, 1, HeartbeatReply{});
  one.pass(Millis(100));
  EXPECT_TRUE(one.last<SnapshotChunk>());
}

/// No honest replica asks so. A leader that gave way without a word would keep half of its reign.
TEST(RaftRegressions, ALeaderGivesWayToNoPreVoteThatClaimsToBeATransfer) {
  LoneReplica one(3);
  one.win();
  const auto term = one.machine().term();
  one.say(2, term + 1, VoteRequest{100, term, true, true});
  EXPECT_EQ(one.machine().role(), RaftRole::leader);
}

constexpr Term recovered = 1 + recovery_terms_skipped;

TEST(OldFolder, TakesNoPartUnderALeaderThatLacksWhatItHasCommitted) {
  for (const Body& body :
       std::vector<Body>{Append{3, recovered, 3, {}}, Append{2, 1, 3, {entry(3, recovered)}},
                         SnapshotChunk{{{3, recovered}, voters(3)}, 0, 1}}) {
    LoneReplica one(3, {1, {}}, entries({1, 1, 1, 1}));
    one.say(2, 1, Append{4, 1, 4, {}});
    one.sent.clear();
    one.say(2, recovered, body);
    one.say(2, recovered, Heartbeat{0, 1, {}});
    one.say(2, recovered, Append{1, 1, 3, {}});
    one.pass(Millis(5000));
    one.say(3, recovered + 1, VoteRequest{9, recovered, false, false});
    EXPECT_TRUE(one.sent.empty());
    EXPECT_FALSE(one.machine().recalled());
    EXPECT_EQ(one.disk().term_at(3), 1U);
  }
}

TEST(OldFolder, IsNotOverwrittenByASnapshotFromAfterARecovery) {
  LoneReplica one(3, {1, {}}, entries({1, 1}));
  one.say(2, recovered, SnapshotChunk{{{9, recovered}, {{{node(2), true, 0}}}}, 0, 1});
  EXPECT_EQ(one.disk().base.id.index, 0U);
}

TEST(OldFolder, ElectsNoOtherOldFolderOnceItHasHeardOfTheRecovery) {
  LoneReplica one(3, {1, {}}, entries({1}));
  one.say(2, recovered, HeartbeatReply{});
  one.sent.clear();
  one.pass(Millis(5000));
  one.say(3, 2, VoteRequest{1, 1, false, false});
  EXPECT_TRUE(one.sent.empty());
  EXPECT_EQ(one.machine().term(), 1U);
}

TEST(OldFolder, OnePeersWordEndsWithItsConnection) {
  LoneReplica one(3, {1, {}}, entries({1}));
  one.say(2, recovered, HeartbeatReply{});
  one.machine().disconnected(node(2), one.now);
  one.win();
}

TEST(OldFolder, AVoterThatHasMissedALeapInTermsCatchesUp) {
  LoneReplica one(3, {1, {}}, entries({1, 1, 1}));
  one.say(2, recovered, HeartbeatReply{});
  one.say(3, recovered, Append{1, 1, 2, {entry(2, recovered)}});
  EXPECT_EQ(one.last<AppendAccepted>().value().index, 2U);
  EXPECT_TRUE(one.machine().recalled());
}

TEST(OldFolder, ALearnerThatHasMatchedNothingGetsNoVote) {
  auto members = voters(2);
  members.members.push_back({node(3), false, 0});
  LoneReplica one(members, {}, {});
  one.win();
  one.say(2, 1, AppendAccepted{1});
  one.say(3, 1, HeartbeatReply{});
  members.members.back().votes = true;
  EXPECT_EQ(one.machine().change(members, one.now), Refusal::learner_behind);
}

}  // namespace
}  // namespace hearth::replication::testing
