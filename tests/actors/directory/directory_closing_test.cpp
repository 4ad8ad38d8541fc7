// An account that is deleted, as directories see it: what stays of it, and who hears what.

#include "actors/directory/account_rows.hpp"
#include "actors/directory/erasure_book.hpp"
#include "actors/directory/share_book.hpp"
#include "messages/envelope/codec.hpp"
#include "tests/support/directory_fixture.hpp"
#include "tests/support/identities.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace hearth::directory {
namespace directory_closing_test {

using namespace std::chrono_literals;
using namespace hearth::directory::testing;
using hearth::testing::identity_of;

const auto player = identity_of(4);
const auto friend_pc = identity_of(5);
const auto newcomer = identity_of(8);
const auto friend_home = identity_of(9);

class DirectoryClosing : public DirectoryFixture {
 protected:
  ErrorCode open(const seal::Identity& who, const std::string& name) {
    return outcome<EventAppended>(who, opening_by(who, name));
  }
  ErrorCode append(const seal::Identity& who, const ChainAction& action) {
    return code_of(append_next(who, action));
  }
  /// What its page shows.
  ErrorCode call_it(const std::string& name) {
    const SessionId session{{1}};
    EXPECT_EQ(outcome<LoggedIn>(owner, LogIn{session, {}, {}}), ErrorCode::none);
    return code_of(send(owner, ChangeAccount{name, {}, {}}, {session, 1}));
  }
  static AppendEvent next(const chain::ChainFollower& known, ChainAction action) {
    const auto event = known.chain()->next(std::move(action), owner.keys.signing);
    return {sign_event(event, owner.signing_seed), {}};
  }

  void SetUp() override {
    bench->step(leads);
    ASSERT_EQ(open(owner, "demo"), ErrorCode::none);
    ASSERT_EQ(open(friend_pc, "friends"), ErrorCode::none);
    demo = account_of(owner).chain()->state().account;
    friends = account_of(friend_pc).chain()->state().account;
    for (const auto& each :
         {device(home, DeviceKind::home, "attic"), device(player, DeviceKind::player, "phone")}) {
      ASSERT_EQ(append(owner, DeviceEnrolled{each}), ErrorCode::none);
    }
  }
  void tick() { bench->step(TimerFired{1}); }

  /// Whether a row of any group has `text` in it.
  bool is_kept(std::string_view text) const {
    bool found = false;
    const auto look = [&](std::string_view, BytesView row) -> Result<void> {
      found |= std::search(row.begin(), row.end(), text.begin(), text.end()) != row.end();
      return {};
    };
    for (const auto& [group, disk] : disks) {
      std::vector<storage::StreamId> streams;
      EXPECT_TRUE(disk.log.streams([&](auto stream) { streams.push_back(stream); }));
      for (const auto stream : streams) {
        EXPECT_TRUE(disk.log.rows(stream, {}, look));
      }
    }
    return found;
  }
  /// How many rows there are of what is erased with `account`.
  std::size_t rows_of(const AccountId& account) {
    std::size_t count = 0;
    for (const auto& [stream, prefix] : erased_with(account)) {
      EXPECT_TRUE(bench->disk_of(account.view()).log.rows(stream, prefix, [&](auto, auto) {
        ++count;
        return Result<void>();
      }));
    }
    return count;
  }

  AccountId demo;
  AccountId friends;
};

TEST_F(DirectoryClosing, WhatStaysHasNoName) {
  ASSERT_EQ(append(owner, ShareGranted{friends, home.id, {}, 0}), ErrorCode::none);
  tick();  // and the friends hear who shares with them
  ASSERT_EQ(call_it("the demos"), ErrorCode::none);
  const UsageBill bill{demo, month_of(clock.time), 1, {1, 1}};
  ASSERT_EQ(outcome<Accepted>(super_peer, ReportUsage{bill}, Role::super_peer), ErrorCode::none);
  for (const auto* name : {"demo", "attic", "phone", "the demos"}) {
    ASSERT_TRUE(is_kept(name)) << name;
  }
  ASSERT_EQ(append(owner, AccountClosed{}), ErrorCode::none);
  EXPECT_GT(rows_of(demo), 2U);
  tick();
  tick();
  for (const auto* name : {"demo", "attic", "phone", "the demos"}) {
    EXPECT_FALSE(is_kept(name)) << name;
  }
  EXPECT_EQ(rows_of(demo), 2U) << "that it was, and the event that closed it";
  EXPECT_TRUE(is_kept("friends"));
}

TEST_F(DirectoryClosing, ItsNameIsNobodysEverAfter) {
  ASSERT_EQ(append(owner, AccountClosed{}), ErrorCode::none);
  EXPECT_EQ(open(newcomer, "Demo"), ErrorCode::name_taken);
  tick();
  tick();
  restart();
  EXPECT_EQ(open(newcomer, "Demo"), ErrorCode::name_taken);
  EXPECT_EQ(open(newcomer, "another"), ErrorCode::none);
}

/// The directory that made the account died before it could say that the name is its.
TEST_F(DirectoryClosing, ItsNameIsNobodysThoughItsClaimWasNeverConfirmed) {
  bench->loses = [](MessageKind kind, ForwardStep) { return kind == EndClaim::kind; };
  ASSERT_EQ(open(newcomer, "brief"), ErrorCode::none);
  ASSERT_EQ(append(newcomer, AccountClosed{}), ErrorCode::none);
  restart();
  for (const auto end = bench->now + ClaimBook::overdue + 2s; bench->now < end; bench->now += 1s) {
    tick();
  }
  EXPECT_EQ(open(friend_home, "brief"), ErrorCode::name_taken);
}

TEST_F(DirectoryClosing, WhoDidNotHearTheAnswerAsksAgain) {
  const auto known = account_of(owner);
  const auto closing = next(known, AccountClosed{});
  EXPECT_EQ(outcome<EventAppended>(owner, closing), ErrorCode::none);
  EXPECT_EQ(outcome<EventAppended>(owner, closing), ErrorCode::none);
  tick();
  tick();
  restart();
  EXPECT_EQ(outcome<EventAppended>(owner, closing), ErrorCode::none) << "erased or not";
}

TEST_F(DirectoryClosing, NothingIsDoneWithItAnyMore) {
  const auto late = next(account_of(owner), DeviceRenamed{player.id, "late"});
  ASSERT_EQ(append(owner, AccountClosed{}), ErrorCode::none);
  for (const bool is_erased : {false, true}) {
    EXPECT_EQ(outcome<EventAppended>(owner, late), ErrorCode::account_closed) << is_erased;
    EXPECT_EQ(open(owner, "demo"), ErrorCode::account_closed) << "it does not rise again";
    EXPECT_EQ(outcome<HomesListed>(player, ListHomes{}), ErrorCode::account_closed);
    EXPECT_EQ(outcome<TicketIssued>(player, RequestTicket{home.id}), ErrorCode::account_closed);
    EXPECT_EQ(outcome<HomeRegistered>(home, RegisterHome{}, Role::home), ErrorCode::account_closed);
    const UsageBill bill{demo, month_of(clock.time), 1, {1, 1}};
    EXPECT_EQ(outcome<Accepted>(super_peer, ReportUsage{bill}, Role::super_peer),
              ErrorCode::account_closed);
    tick();
    tick();
  }
}

TEST_F(DirectoryClosing, ItsDevicesAreToldTheProof) {
  auto of_home = account_of(owner);
  const auto length = of_home.length();
  ASSERT_EQ(append(owner, DeviceRevoked{player.id}), ErrorCode::none);
  ASSERT_EQ(append(owner, AccountClosed{}), ErrorCode::none);
  tick();
  tick();
  const auto page = ask<ChainPage>(home, FetchChain{length, {}, {}}, Role::home);
  ASSERT_TRUE(page);
  ASSERT_EQ(page.value().events.size(), 1U);
  const auto fresh = of_home.fresh(page.value());
  ASSERT_TRUE(fresh) << fresh.error().detail;
  ASSERT_TRUE(of_home.apply(fresh.value()));
  EXPECT_TRUE(of_home.is_closed());
  EXPECT_EQ(outcome<ChainPage>(owner, FetchChain{}), ErrorCode::none) << "a client likewise";
  EXPECT_EQ(outcome<ChainPage>(newcomer, FetchChain{}), ErrorCode::device_unknown);
}

TEST_F(DirectoryClosing, WhoSharedWithItHearsThatItsDevicesAreGuestsNoMore) {
  ASSERT_EQ(append(friend_pc, DeviceEnrolled{device(friend_home, DeviceKind::home, "barn")}),
            ErrorCode::none);
  ASSERT_EQ(append(friend_pc, ShareGranted{demo, friend_home.id, {}, 0}), ErrorCode::none);
  tick();
  auto guests = account_of(owner);
  ASSERT_EQ(append(owner, AccountClosed{}), ErrorCode::none);
  tick();
  tick();
  const auto page =
      ask<ChainPage>(friend_home, FetchChain{guests.length(), {}, {}, demo}, Role::home);
  ASSERT_TRUE(page);
  const auto fresh = guests.fresh(page.value());
  ASSERT_TRUE(fresh && guests.apply(fresh.value()));
  EXPECT_TRUE(guests.is_closed());
  ASSERT_EQ(append(friend_pc, DeviceRevoked{friend_home.id}), ErrorCode::none);
  tick();
  EXPECT_EQ(rows_of(demo), 2U) << "later news are for nobody";
}

class ErasureBookTest : public ::testing::Test {
 protected:
  static AccountId account(std::size_t number) {
    return AccountId{{static_cast<std::uint8_t>(number), static_cast<std::uint8_t>(number >> 8U)}};
  }
  /// A closed account with so many events, of which all but the last are to go.
  void close(const AccountId& id, std::uint64_t events) {
    storage::Append append{AccountGroup::stream, 0, {{1}}, {}, {}, 0};
    append.rows.push_back({account_key(id), encode(AccountState{id, {}, events, {}, {}, 1, 0})});
    for (std::uint64_t number = 1; number <= events; ++number) {
      append.rows.push_back({event_key(id, number), Bytes{1}});
    }
    book.begin(id, disk.log.last_sequence(AccountGroup::stream).value() + 1, append.rows);
    disk.write(std::move(append));
  }
  /// How many appends it takes.
  std::size_t go_on() {
    std::vector<storage::Append> appends;
    book.go_on(appends);
    const auto count = appends.size();
    for (auto& append : appends) {
      EXPECT_LE(append.rows.size(), ErasureBook::rows_at_once_max);
      disk.write(std::move(append));
    }
    return count;
  }
  std::size_t rows() {
    std::size_t count = 0;
    EXPECT_TRUE(disk.log.rows(AccountGroup::stream, {}, [&count](auto, auto) {
      ++count;
      return Result<void>();
    }));
    return count;
  }

  test::Disk disk;
  ErasureBook book;
  void SetUp() override { ASSERT_TRUE(book.reset(disk.log)); }
};

TEST_F(ErasureBookTest, ALongChainGoesPieceByPieceWhoeverLeads) {
  close(account(1), 2 * ErasureBook::rows_at_once_max);
  EXPECT_EQ(go_on(), 1U);
  EXPECT_EQ(rows(), ErasureBook::rows_at_once_max + 2) << "with its state and the mark of it";
  ErasureBook later;
  ASSERT_TRUE(later.reset(disk.log));
  EXPECT_FALSE(later.is_idle());
  book = std::move(later);
  while (!book.is_idle()) {
    ASSERT_EQ(go_on(), 1U);
  }
  EXPECT_EQ(rows(), 2U);
  ASSERT_TRUE(book.reset(disk.log));
  EXPECT_TRUE(book.is_idle());
}

/// What one step appends has to fit one entry of the group's log.
TEST_F(ErasureBookTest, ManyAccountsAtOnceMakeOneAppend) {
  constexpr std::size_t accounts = 300;
  for (std::size_t number = 1; number <= accounts; ++number) {
    close(account(number), 3);
  }
  while (!book.is_idle()) {
    ASSERT_EQ(go_on(), 1U);
  }
  EXPECT_EQ(rows(), 2 * accounts);
}

TEST_F(ErasureBookTest, WaitsUntilTheClosingIsThere) {
  std::vector<storage::Row> rows;
  book.begin(account(1), 1, rows);
  EXPECT_EQ(go_on(), 0U);
  EXPECT_FALSE(book.is_idle());
}

}  // namespace directory_closing_test
}  // namespace hearth::directory
