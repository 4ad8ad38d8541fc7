// What the front of a directory keeps of the rows that it has read: no more than is still true.

#include "actors/directory/recent_accounts.hpp"

#include "actors/directory/account_rows.hpp"
#include "messages/envelope/codec.hpp"
#include "tests/support/directory_place.hpp"
#include "tests/support/identities.hpp"

#include <gtest/gtest.h>

#include <string>

namespace hearth::directory {
namespace recent_accounts_test {

using namespace std::chrono_literals;
using namespace hearth::directory::testing;
using hearth::testing::identity_of;

const auto neighbour = identity_of(5);

class RecentAccountsTest : public ::testing::Test {
 protected:
  void SetUp() override { place.step(leads); }

  template <class Message>
  Result<Envelope> ask(const seal::Identity& who, const Message& message) {
    Header header;
    header.from = {who.id, "manager"};
    header.to = {directory_keys.id, "accounts"};
    return place.ask(who.id, Role::client, pack(header, message));
  }
  static AppendEvent opening(const seal::Identity& who) {
    return opening_by(who, "account of " + to_text(who.id));
  }
  static AccountId account_of(const seal::Identity& who) {
    return AccountId{hash_of(opening(who).event).bytes};
  }
  ErrorCode open(const seal::Identity& who) {
    const auto opened = ask(who, opening(who));
    return opened ? ErrorCode::none : opened.error().code;
  }
  void append(const seal::Identity& who, const ChainAction& action) {
    const auto asks = [this](const seal::Identity& asker, const auto& message) {
      return ask(asker, message);
    };
    ASSERT_TRUE(append_as(asks, who, action).ok());
  }

  /// As they are now.
  static RecentAccounts::Rows rows_of(const test::Disk& disk) {
    return {disk.log, disk.log.last_batch()};
  }
  RecentAccounts::Account read(const seal::Identity& who) {
    const auto account = account_of(who);
    return known.account(rows_of(place.disk_of(account.view())), account).value();
  }
  std::optional<Claim> claim_on(const seal::Identity& who) {
    return known.claim(place.disk_of(who.id.view()).log, claim_on_device(who.id)).value();
  }

  test::FixedClock clock;
  Disks disks;
  Instant fresh_since = Instant::max();
  DirectoryPlace place{disks, clock, fresh_since};
  RecentAccounts known;
};

TEST_F(RecentAccountsTest, AnAccountIsWhatItsRowsSayNow) {
  EXPECT_EQ(read(owner), nullptr);
  ASSERT_EQ(open(owner), ErrorCode::none);
  EXPECT_EQ(read(owner)->state().length, 1U);

  append(owner, DeviceEnrolled{device(home, DeviceKind::home, "Home")});
  EXPECT_NE(read(owner)->find(home.id), nullptr);
  append(owner, DeviceRenamed{home.id, "Attic"});
  EXPECT_EQ(read(owner)->find(home.id)->name, "Attic");
  append(owner, DeviceRevoked{home.id});
  EXPECT_EQ(read(owner)->find(home.id), nullptr);
}

TEST_F(RecentAccountsTest, AnAccountThatIsNotHereAnyMoreIsNotKept) {
  ASSERT_EQ(open(owner), ErrorCode::none);
  ASSERT_NE(read(owner), nullptr);
  const test::Disk elsewhere;
  EXPECT_EQ(known.account(rows_of(elsewhere), account_of(owner)).value(), nullptr);
}

TEST_F(RecentAccountsTest, NothingIsReadAgainBeforeSomethingIsApplied) {
  ASSERT_EQ(open(owner), ErrorCode::none);
  const auto account = account_of(owner);
  const auto rows = rows_of(place.disk_of(account.view()));
  const auto known_account = read(owner);
  const auto heard = known.heard(rows, account).value();
  const test::Disk elsewhere;
  const RecentAccounts::Rows unread{elsewhere.log, rows.applied};
  EXPECT_EQ(known.account(unread, account).value(), known_account);
  EXPECT_EQ(known.heard(unread, account).value(), heard);
}

TEST_F(RecentAccountsTest, WhatIsSharedWithAnAccountIsWhatItsRowsSayNow) {
  ASSERT_EQ(open(owner), ErrorCode::none);
  const auto account = account_of(owner);
  auto& disk = place.disk_of(account.view());
  static_cast<void>(read(owner));
  EXPECT_TRUE(known.heard(rows_of(disk), account).value()->empty());

  const ShareNews news{account_of(neighbour), "Neighbours", account, 1, {{home.keys, 0}}};
  disk.write(
      {ShareBook::stream, 0, {}, {{heard_news_key(account, news.granter), encode(news)}}, {}, 0});
  EXPECT_EQ(*known.heard(rows_of(disk), account).value(), std::vector{news});
}

TEST_F(RecentAccountsTest, AccountsMakeRoomForOthers) {
  known = RecentAccounts({1, 2});
  for (const auto& who : {owner, neighbour}) {
    ASSERT_EQ(open(who), ErrorCode::none);
  }
  append(owner, DeviceEnrolled{device(home, DeviceKind::home, "Home")});
  for (int round = 0; round < 3; ++round) {
    EXPECT_EQ(read(owner)->members().size(), 2U);
    EXPECT_EQ(read(neighbour)->members().size(), 1U);
    EXPECT_EQ(claim_on(owner)->account, account_of(owner));
    EXPECT_EQ(claim_on(neighbour)->account, account_of(neighbour));
  }
}

TEST_F(RecentAccountsTest, AClaimThatHoldsIsNotReadAgain) {
  ASSERT_EQ(open(owner), ErrorCode::none);
  const auto claim = claim_on(owner);
  ASSERT_TRUE(claim && claim->holds);
  const test::Disk elsewhere;
  EXPECT_EQ(known.claim(elsewhere.log, claim_on_device(owner.id)).value(), claim);
}

TEST_F(RecentAccountsTest, AClaimThatMayComeToNothingIs) {
  place.loses = [](MessageKind inner, ForwardStep) { return inner == AppendEvent::kind; };
  ASSERT_EQ(open(owner), ErrorCode::timed_out);
  EXPECT_FALSE(claim_on(owner)->holds);
  for (const auto end = place.now + ClaimBook::overdue + 1s; place.now < end; place.now += 1s) {
    place.step(TimerFired{1});
  }
  EXPECT_FALSE(claim_on(owner));
}

}  // namespace recent_accounts_test
}  // namespace hearth::directory
