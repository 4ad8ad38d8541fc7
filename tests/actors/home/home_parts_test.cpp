// The types that decide for HomeMachine whom it asks, and when.

#include "actors/home/attachments.hpp"
#include "actors/home/directory_schedule.hpp"
#include "actors/home/guest_accounts.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>
#include <optional>
#include <variant>
#include <vector>

namespace hearth::home::home_parts_test {
namespace {

using namespace std::chrono_literals;
using ::testing::ElementsAre;
using ::testing::IsEmpty;
using Question = DirectorySchedule::Question;

template <class Id>
Id numbered(std::uint8_t number) {
  Id id{};
  id.bytes.fill(number);
  return id;
}

const Instant start = Instant{} + 1h;
const NodeId first = numbered<NodeId>(1);
const NodeId second = numbered<NodeId>(2);
const NodeId third = numbered<NodeId>(3);

PeerInfo peer_of(const NodeId& node, std::uint64_t session) {
  PeerInfo peer;
  peer.node = node;
  peer.session = session;
  return peer;
}

class DirectoryScheduleTest : public ::testing::Test {
 public:
  DirectoryScheduleTest() {
    schedule.up(peer_of(second, 2));
    schedule.up(peer_of(first, 1));
  }

  Millis pause_after_failure() {
    schedule.failed(Question::chain, first, ErrorCode::not_allowed, start);
    return std::chrono::duration_cast<Millis>(schedule.due(Question::chain) - start);
  }

  DirectorySchedule schedule{{first, second}};
};

TEST_F(DirectoryScheduleTest, AsksTheNearestThatIsConnected) {
  EXPECT_EQ(schedule.current(), first);
  schedule.down({first, 1});
  EXPECT_EQ(schedule.current(), second);
  schedule.down({second, 2});
  EXPECT_EQ(schedule.current(), std::nullopt);
}

TEST_F(DirectoryScheduleTest, IgnoresTheEndOfAnEarlierSession) {
  schedule.up(peer_of(first, 3));
  schedule.down({first, 1});
  EXPECT_EQ(schedule.current(), first);
}

TEST_F(DirectoryScheduleTest, AsksNoDirectoryThatIsWantedNoLonger) {
  schedule.replace({third});
  EXPECT_EQ(schedule.current(), std::nullopt);
}

TEST_F(DirectoryScheduleTest, TakesTurnsAfterTransientFailures) {
  schedule.failed(Question::chain, first, ErrorCode::timed_out, start);
  EXPECT_EQ(schedule.current(), second);
  schedule.failed(Question::certificate, second, ErrorCode::timed_out, start);
  EXPECT_EQ(schedule.current(), first);
}

TEST_F(DirectoryScheduleTest, StaysWithADirectoryThatRefuses) {
  schedule.failed(Question::chain, first, ErrorCode::not_allowed, start);
  EXPECT_EQ(schedule.current(), first);
}

TEST_F(DirectoryScheduleTest, NamesTheNearestWhileItIsConnectedAndPassedOver) {
  EXPECT_EQ(schedule.nearest_passed_over(), std::nullopt);
  schedule.turn_to(second);
  EXPECT_EQ(schedule.nearest_passed_over(), first);
  schedule.down({first, 1});
  EXPECT_EQ(schedule.nearest_passed_over(), std::nullopt);
}

TEST_F(DirectoryScheduleTest, DoublesThePauseUpToALimit) {
  for (const auto pause : {500ms, 1000ms, 2000ms, 4000ms, 8000ms}) {
    EXPECT_EQ(pause_after_failure(), pause);
  }
  for (int i = 0; i < 40; ++i) {
    EXPECT_EQ(pause_after_failure(), 15s);
  }
}

TEST_F(DirectoryScheduleTest, ForgetsFailuresAtAnAnswer) {
  pause_after_failure();
  EXPECT_FALSE(schedule.is_answering());
  schedule.answered();
  EXPECT_TRUE(schedule.is_answering());
  EXPECT_EQ(pause_after_failure(), 500ms);
}

TEST_F(DirectoryScheduleTest, AsksForTheChainLessOftenWhileIdle) {
  schedule.chain_asked(false, start);
  EXPECT_EQ(schedule.due(Question::chain), start + 5s);
  schedule.chain_asked(true, start);
  EXPECT_EQ(schedule.due(Question::chain), start + 30s);
}

TEST_F(DirectoryScheduleTest, RenewsARefusedCertificateSoonAfterTheFirstRefusal) {
  schedule.certified(start);
  EXPECT_EQ(schedule.due(Question::certificate), start + 240h);
  schedule.certificate_refused(start);
  schedule.certificate_refused(start + 1s);
  EXPECT_EQ(schedule.due(Question::certificate), start + 2s);
}

class GuestAccountsTest : public ::testing::Test {
 public:
  GuestAccountsTest() { share_with(guest); }

  void share_with(const AccountId& account, std::int64_t expires_ms = 0) {
    shares[account] = {{1, {account, first, folder, expires_ms}}};
    static_cast<void>(guests.follow(shares, start));
    EXPECT_TRUE(guests.review(account, shares, true, start));
  }

  void ask_and_hear() {
    guests.asked({guest, first}, 1, start);
    ASSERT_TRUE(guests.answered(1, start));
    guests.heard(guest, start);
  }

  void expect_due_at(Instant when) const {
    EXPECT_EQ(guests.next_due(when - 1ms), std::nullopt);
    EXPECT_EQ(guests.next_due(when), guest);
  }

  const AccountId guest = numbered<AccountId>(1);
  const FolderId folder = numbered<FolderId>(9);
  TrustMachine::Shares shares;
  GuestAccounts guests{1h};
};

TEST_F(GuestAccountsTest, ReportsEachChangeOnce) {
  EXPECT_FALSE(guests.follow(shares, start));
  EXPECT_FALSE(guests.review(guest, shares, true, start));
  shares[numbered<AccountId>(2)] = shares.at(guest);
  EXPECT_TRUE(guests.follow(shares, start));
}

TEST_F(GuestAccountsTest, ForgetsAnAccountWhoseSharesAreRevoked) {
  EXPECT_TRUE(guests.review(guest, {}, true, start));
  EXPECT_TRUE(guests.empty());
}

TEST_F(GuestAccountsTest, ShowsNothingToAnUnconfirmedAccount) {
  EXPECT_TRUE(guests.review(guest, shares, false, start));
  EXPECT_THAT(guests.folders_of(guest, std::nullopt).some, IsEmpty());
}

TEST_F(GuestAccountsTest, ShowsNothingOnceTheGraceHasPassedSinceTheLastAnswer) {
  guests.heard(guest, start + 1min);
  EXPECT_FALSE(guests.review(guest, shares, true, start + 61min - 1ms));
  EXPECT_TRUE(guests.review(guest, shares, true, start + 61min));
  EXPECT_THAT(guests.folders_of(guest, std::nullopt).some, IsEmpty());
}

TEST_F(GuestAccountsTest, HidesAnExpiredShareBeforeTheNextReview) {
  share_with(guest, 1000);
  EXPECT_THAT(guests.folders_of(guest, WallTime{999ms}).some, ElementsAre(folder));
  EXPECT_THAT(guests.folders_of(guest, WallTime{1000ms}).some, IsEmpty());
}

TEST_F(GuestAccountsTest, AsksAboutANewAccountAtOnceAndThenPeriodically) {
  expect_due_at(start);
  ask_and_hear();
  expect_due_at(start + 20s);
}

TEST_F(GuestAccountsTest, AsksAgainSoonAfterAnAnswerOfNoUse) {
  guests.asked({guest, first}, 1, start);
  ASSERT_TRUE(guests.answered(1, start + 1s));
  expect_due_at(start + 6s);
}

TEST_F(GuestAccountsTest, LeavesTheAnswersToOtherQuestionsAlone) {
  guests.asked({guest, first}, 1, start);
  EXPECT_FALSE(guests.answered(2, start));
  EXPECT_EQ(guests.next_due(start + 1h), std::nullopt);
}

TEST_F(GuestAccountsTest, KeepsAPauseWhenHastened) {
  ask_and_hear();
  guests.hasten();
  expect_due_at(start + 2s);
}

TEST_F(GuestAccountsTest, AsksFirstAboutTheAccountThatHasWaitedLongest) {
  const auto other = numbered<AccountId>(2);
  share_with(other);
  guests.ask_at(guest, start + 1s);
  EXPECT_EQ(guests.next_due(start + 2s), other);
}

TEST_F(GuestAccountsTest, HasAtMostEightQuestionsUnderWay) {
  for (std::uint8_t number = 2; number <= 9; ++number) {
    share_with(numbered<AccountId>(number));
  }
  std::uint64_t token = 0;
  while (const auto account = guests.next_due(start)) {
    guests.asked({*account, first}, ++token, start);
  }
  EXPECT_EQ(token, 8U);
  ASSERT_TRUE(guests.answered(1, start));
  EXPECT_EQ(guests.next_due(start), numbered<AccountId>(9));
}

TEST_F(GuestAccountsTest, AreKnownOnlyForAWhileAfterAnAnswer) {
  EXPECT_FALSE(guests.are_known(start));
  ask_and_hear();
  EXPECT_TRUE(guests.are_known(start));
  EXPECT_FALSE(guests.are_known(start + 15s));
}

/// Of three super-peers, the home chooses the first two.
class AttachmentsTest : public ::testing::Test {
 public:
  AttachmentsTest() {
    attachments.up(peer_of(first, 1), start);
    attachments.up(peer_of(second, 2), start);
  }

  template <class Order>
  std::vector<NodeId> ordered(bool is_account_closed) {
    std::vector<LinkOrder> orders;
    attachments.connect(is_account_closed, orders);
    std::vector<NodeId> nodes;
    nodes.reserve(orders.size());
    for (const auto& each : orders) {
      nodes.push_back(std::get<Order>(each).node);
    }
    return nodes;
  }

  Attachments attachments{{{first, "eu"}, {second, "eu"}, {third, "eu"}}};
};

TEST_F(AttachmentsTest, AttachesOnlyAtChosenSuperPeers) {
  attachments.up(peer_of(third, 3), start);
  EXPECT_TRUE(attachments.is_wanted_at(first));
  EXPECT_FALSE(attachments.is_wanted_at(third));
}

TEST_F(AttachmentsTest, AttachesOnceInEachSession) {
  ASSERT_TRUE(attachments.accepted(first));
  EXPECT_FALSE(attachments.is_wanted_at(first));
  attachments.up(peer_of(first, 4), start);
  EXPECT_TRUE(attachments.is_wanted_at(first));
}

TEST_F(AttachmentsTest, HasNoAttachmentWithoutItsSession) {
  ASSERT_TRUE(attachments.accepted(first));
  attachments.down({first, 1});
  EXPECT_FALSE(attachments.accepted(first));
  EXPECT_TRUE(attachments.empty());
}

TEST_F(AttachmentsTest, PausesAtASuperPeerThatIsFull) {
  EXPECT_TRUE(attachments.refused(first, ErrorCode::limit_reached, start));
  EXPECT_THAT(attachments.review(start + 10s - 1ms), ElementsAre(second));
  EXPECT_THAT(attachments.review(start + 10s), ElementsAre(first, second));
}

TEST_F(AttachmentsTest, AsksAgainAtOnceAfterATimeout) {
  EXPECT_FALSE(attachments.refused(first, ErrorCode::timed_out, start));
  EXPECT_THAT(attachments.review(start), ElementsAre(first, second));
}

TEST_F(AttachmentsTest, DialsOnlyWhatTheChoiceHasGained) {
  EXPECT_THAT(ordered<Dial>(false), ElementsAre(first, second));
  attachments.close(first, start);
  EXPECT_THAT(ordered<Dial>(false), ElementsAre(third));
}

TEST_F(AttachmentsTest, LetsGoOfAllWhenTheAccountIsClosed) {
  ordered<Dial>(false);
  EXPECT_THAT(ordered<LetGo>(true), ElementsAre(first, second));
}

TEST_F(AttachmentsTest, PutsOneThatIsBeingLeftOnATicketOnlyIfThereIsNoOther) {
  ASSERT_TRUE(attachments.accepted(first));
  attachments.close(first, start);
  EXPECT_THAT(attachments.for_ticket(), ElementsAre(first));
  ASSERT_TRUE(attachments.accepted(second));
  EXPECT_THAT(attachments.for_ticket(), ElementsAre(second));
}

}  // namespace
}  // namespace hearth::home::home_parts_test
