// What accounts have used of super-peers, as their groups count it, and what quotas do.

#include "actors/directory/usage_book.hpp"
#include "messages/base/limits.hpp"
#include "tests/support/directory_fixture.hpp"
#include "tests/support/identities.hpp"

#include <gtest/gtest.h>

namespace hearth::directory {
namespace {

using namespace hearth::directory::testing;

const auto other_super_peer = hearth::testing::identity_of(9);

class DirectoryUsage : public DirectoryFixture {
 protected:
  void SetUp() override {
    bench->step(leads);
    const auto opened = ask<EventAppended>(owner, opening_by(owner, "demo"));
    ASSERT_TRUE(opened);
    demo = opened.value().account;
    ASSERT_TRUE(append_next(owner, DeviceEnrolled{device(home, DeviceKind::home, "attic")}));
  }

  UsageBill bill(std::uint64_t number, std::uint64_t to_clients) const {
    return {demo, month_of(clock.time), number, {to_clients, 1}};
  }
  ErrorCode tell(const UsageBill& bill, const seal::Identity& who = super_peer,
                 Role role = Role::super_peer) {
    return code_of(ask<Accepted>(who, ReportUsage{bill}, role));
  }
  ErrorCode tell(std::uint64_t number, std::uint64_t to_clients) {
    return tell(bill(number, to_clients));
  }

  ErrorCode tell_may_wait(std::uint64_t to_clients) {
    return code_of(
        ask<Accepted>(super_peer, ReportUsage{bill(1, to_clients), true}, Role::super_peer));
  }

  Result<UsageShown> quota(const seal::Identity& who, Role role, const AccountQuota& change) {
    return ask<UsageShown>(who, change, role);
  }
  /// As the operator of this directory sees it.
  UsageShown change(QuotaOrder order, std::uint64_t bytes = 0) {
    const auto shown = quota(directory_keys, Role::directory, {"Demo", order, bytes});
    EXPECT_TRUE(shown) << shown.error().detail;
    return shown ? shown.value() : UsageShown{};
  }
  std::uint64_t used() { return change(QuotaOrder::show).used.to_clients; }

  ErrorCode ticket() { return code_of(ask<TicketIssued>(owner, RequestTicket{home.id})); }

  AccountId demo;
};

TEST_F(DirectoryUsage, ABillThatIsToldAgainCountsOnce) {
  for (const std::uint64_t total : {100U, 100U, 150U, 120U, 150U}) {
    EXPECT_EQ(tell(1, total), ErrorCode::none);
  }
  EXPECT_EQ(change(QuotaOrder::show).used, (UsageBytes{150, 1}));
  restart();
  EXPECT_EQ(tell(1, 150), ErrorCode::none);
  EXPECT_EQ(used(), 150U) << "whoever leads";
}

TEST_F(DirectoryUsage, WritesNothingForABillThatMayWait) {
  change(QuotaOrder::set, 500'000'000'000);
  const auto written = [&] { return bench->disk_of(demo.view()).log.last_batch(); };
  const auto before = written();
  EXPECT_EQ(tell_may_wait(100), ErrorCode::none);
  EXPECT_EQ(written(), before);
  tell(1, 150);
  EXPECT_EQ(used(), 150U);
}

TEST_F(DirectoryUsage, CountsABillThatMayWaitAtOnceNearTheQuota) {
  change(QuotaOrder::set, 1'000'000'000);
  EXPECT_EQ(tell_may_wait(100), ErrorCode::none);
  EXPECT_EQ(used(), 100U);
  change(QuotaOrder::set, 200);
  EXPECT_EQ(tell_may_wait(200), ErrorCode::quota_exceeded);
  EXPECT_EQ(used(), 200U);
}

TEST_F(DirectoryUsage, CountsTheBillOfASuspendedAccountThatItRefuses) {
  change(QuotaOrder::suspend);
  EXPECT_EQ(tell_may_wait(100), ErrorCode::quota_exceeded);
  EXPECT_EQ(used(), 100U) << "its super-peer forgets it on this answer";
}

TEST_F(DirectoryUsage, AddsUpTheBillsOfAllSuperPeers) {
  tell(4, 100);
  tell(9, 50);
  EXPECT_EQ(used(), 150U);
  tell(4, 100);
  EXPECT_EQ(used(), 150U) << "long counted";
  tell(bill(4, 30), other_super_peer);
  EXPECT_EQ(used(), 180U);
}

TEST_F(DirectoryUsage, ALiarCannotWipeOutWhatOthersHaveCounted) {
  tell(1, 100);
  tell(bill(1, ~std::uint64_t{0}), other_super_peer);
  EXPECT_EQ(used(), ~std::uint64_t{0});
}

TEST_F(DirectoryUsage, BeginsAnewWithTheMonth) {
  tell(1, 100);
  auto late = bill(1, 120);
  clock.time += 31 * std::chrono::hours(24);
  EXPECT_EQ(used(), 0U);
  tell(2, 7);
  EXPECT_EQ(tell(late), ErrorCode::none) << "of the last month";
  EXPECT_EQ(used(), 7U);
  const auto shown = change(QuotaOrder::show);
  EXPECT_EQ(shown.month_before, late.month);
  EXPECT_EQ(shown.used_before, (UsageBytes{120, 1}));
  auto early = bill(3, 1000);
  early.month += 2;
  EXPECT_EQ(tell(early), ErrorCode::value_invalid) << "somebody's clock is wrong";
}

TEST_F(DirectoryUsage, KeepsTheNewestMonths) {
  AccountUsage usage;
  for (const UsageMonth month : {5U, 7U, 6U}) {
    EXPECT_TRUE(count_bill(super_peer.id, {{}, month, 1, {month, 0}}, usage));
  }
  ASSERT_EQ(usage.months.size(), limits::usage_months_max);
  EXPECT_EQ(usage.months[0].month, 6U);
  EXPECT_FALSE(count_bill(super_peer.id, {{}, 5, 2, {100, 0}}, usage));
  EXPECT_EQ(usage.months[0].bytes.to_clients, 6U);
}

TEST_F(DirectoryUsage, AnAccountThatIsGoneOwesNothing) {
  auto strange = bill(1, 100);
  strange.account.bytes[3] ^= 1U;
  const auto written = [&] { return bench->disk_of(strange.account.view()).log.last_batch(); };
  const auto before = written();
  EXPECT_EQ(tell(strange), ErrorCode::none) << "its super-peer may forget it";
  EXPECT_EQ(written(), before);
}

TEST_F(DirectoryUsage, OnlySuperPeersTell) {
  EXPECT_EQ(tell(bill(1, 100), owner, Role::client), ErrorCode::not_allowed);
  EXPECT_EQ(tell(bill(1, 100), home, Role::home), ErrorCode::not_allowed);
  EXPECT_EQ(used(), 0U);
}

TEST_F(DirectoryUsage, RefusesTicketsToHomesOfWhoHasUsedUpItsQuota) {
  ASSERT_TRUE(ask<Accepted>(super_peer, ReportPresence{1, true, {home.id}, {}}, Role::super_peer));
  EXPECT_EQ(change(QuotaOrder::set, 1000).quota, 1000U);
  EXPECT_EQ(tell(1, 998), ErrorCode::none);
  EXPECT_EQ(ticket(), ErrorCode::none);
  EXPECT_EQ(tell(1, 999), ErrorCode::quota_exceeded) << "with the one byte to the home";
  EXPECT_EQ(used(), 999U) << "counted all the same";
  EXPECT_EQ(ticket(), ErrorCode::quota_exceeded);
  EXPECT_EQ(change(QuotaOrder::set, 0).quota, 0U);
  EXPECT_EQ(ticket(), ErrorCode::none);
  EXPECT_EQ(tell(1, 5000), ErrorCode::none);
}

TEST_F(DirectoryUsage, TheClustersQuotaIsForAllWithoutOneOfTheirOwn) {
  bench.emplace(disks, clock, fresh_since, node_list(), 100);
  bench->step(leads);
  EXPECT_EQ(tell(1, 100), ErrorCode::quota_exceeded);
  EXPECT_FALSE(change(QuotaOrder::set, 200).is_used_up());
  EXPECT_EQ(tell(1, 150), ErrorCode::none);
  EXPECT_TRUE(change(QuotaOrder::reset).is_used_up());
}

TEST_F(DirectoryUsage, AnOperatorNamesAnAccountThatThereIs) {
  const auto unknown = quota(directory_keys, Role::directory, {"nobody"});
  EXPECT_EQ(unknown.error().code, ErrorCode::account_unknown);
  const auto another = quota(other_directory, Role::directory, {"demo"});
  EXPECT_EQ(another.error().code, ErrorCode::not_allowed) << "for its own operator alone";
}

TEST_F(DirectoryUsage, ADeviceSeesTheQuotaOfItsOwnAccountAndChangesNone) {
  tell(1, 100);
  change(QuotaOrder::set, 500);
  const auto own = quota(owner, Role::client, {});
  ASSERT_TRUE(own) << own.error().detail;
  EXPECT_EQ(own.value(), change(QuotaOrder::show));
  EXPECT_EQ(own.value().used.to_clients, 100U);
  for (const auto& wish : {AccountQuota{{}, QuotaOrder::set, 9000}, AccountQuota{"demo"}}) {
    EXPECT_EQ(quota(owner, Role::client, wish).error().code, ErrorCode::not_allowed);
  }
  EXPECT_EQ(change(QuotaOrder::show).quota, 500U);
  EXPECT_EQ(quota(other_super_peer, Role::client, {}).error().code, ErrorCode::device_unknown);
}

}  // namespace
}  // namespace hearth::directory
