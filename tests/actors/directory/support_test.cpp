// What operators ask about accounts, the history of their changes, and erasures.

#include "actors/directory/history_book.hpp"
#include "actors/directory/usage_book.hpp"
#include "messages/base/text.hpp"
#include "messages/directory/erasure_record.hpp"
#include "tests/support/directory_fixture.hpp"
#include "tests/support/drawn_fields.hpp"

#include <gtest/gtest.h>

#include <fmt/format.h>
#include <set>

namespace hearth::directory {
namespace support_test {

using namespace std::chrono_literals;
using testing::directory_keys;
using testing::home;
using testing::owner;
using testing::root_keys;
using Words = std::vector<std::string>;

class Support : public testing::DirectoryFixture {
 protected:
  void SetUp() override {
    bench->step(testing::leads);
    ann_ = ask<EventAppended>(owner, testing::opening_by(owner, "Annika")).value().account;
    ASSERT_TRUE(
        append_next(owner, DeviceEnrolled{testing::device(home, DeviceKind::home, "attic")}));
  }

  template <class Answer>
  Result<Answer> question(SupportQuestion asked) {
    HEARTH_TRY_VALUE(
        told, ask<SupportAnswered>(directory_keys, AskSupport{std::move(asked)}, Role::directory));
    return std::get<Answer>(told.answer);
  }

  Result<SubscriberShown> find(FindSubscriber wanted) {
    auto shown = question<SubscriberShown>(wanted);
    for (; shown && !shown.value().subscriber; shown = question<SubscriberShown>(wanted)) {
      wanted.bucket = shown.value().bucket;
    }
    return shown;
  }

  std::vector<ListedChange> history() {
    std::vector<ListedChange> all;
    for (auto next = std::optional(ListChanges{}); next;) {
      const auto page = question<ChangesListed>(*next).value();
      all.append_range(page.changes);
      next = page.next;
    }
    return all;
  }

  void order(QuotaOrder what, std::uint64_t bytes = 0) {
    const AccountQuota change{"annika", what, bytes, {"olga", "Annika wrote in"}};
    ASSERT_TRUE(ask<UsageShown>(directory_keys, change, Role::directory));
  }

  /// Returns when the suspension began.
  std::int64_t suspend() {
    order(QuotaOrder::suspend);
    return find({.account = ann_}).value().subscriber.value().suspended_ms;
  }

  ErrorCode erase(std::int64_t suspended_ms, const seal::Identity& signer = root_keys) {
    const EraseAccount erasure{
        ann_, sign_erasure(ann_, suspended_ms, signer.signing_seed), {"olga", "as ANNIKA asked"}};
    const auto code = outcome<Accepted>(directory_keys, erasure, Role::directory);
    bench->step(TimerFired{1});
    bench->step(TimerFired{1});
    return code;
  }

  void suspend_and_erase() {
    const auto since = suspend();
    clock.time += suspension_before_erasure;
    ASSERT_EQ(erase(since), ErrorCode::none);
  }

  [[nodiscard]] std::size_t rows_with(std::string_view text) const {
    std::size_t count = 0;
    const auto look = [&](std::string_view /*key*/, BytesView row) {
      count += ascii_lower(std::string(row.begin(), row.end())).contains(text) ? 1U : 0U;
      return Result<void>();
    };
    for (const auto& [group, disk] : disks) {
      std::vector<storage::StreamId> streams;
      EXPECT_TRUE(disk.log.streams([&](auto stream) { streams.push_back(stream); }));
      for (const auto stream : streams) {
        EXPECT_TRUE(disk.log.rows(stream, {}, look));
      }
    }
    return count;
  }

  AccountId ann_;
};

TEST_F(Support, FindsAnAccountByNameIdOrLabelWhileItsHomeIsOff) {
  for (const auto& wanted : {FindSubscriber{.name = " ANNIKA "}, FindSubscriber{.account = ann_},
                             FindSubscriber{.label = edge::label_of(home.id)}}) {
    const auto shown = find(wanted).value();
    EXPECT_EQ(shown.subscriber.value().name, "Annika");
    EXPECT_EQ(shown.homes, (std::vector<SubscriberHome>{{home.id, "attic", {}}}));
  }
}

TEST_F(Support, ShowsWhereAHomeIsAttachedAndItsRelease) {
  const ReportPresence report{
      .epoch = 1, .complete = true, .arrivals = {home.id}, .departures = {}, .releases = {0x0A'01}};
  ASSERT_TRUE(send(testing::super_peer, report, {}, Role::super_peer));
  EXPECT_EQ(find({.name = "annika"}).value().homes,
            (std::vector<SubscriberHome>{{home.id, "attic", {testing::super_peer.id}, 0x0A'01}}));
}

TEST_F(Support, OldRowsDoNotShowThatAnAccountIsUnknown) {
  EXPECT_EQ(code_of(find({.name = "nobody"})), ErrorCode::account_unknown);
  fresh_since = Instant{};
  EXPECT_EQ(code_of(find({.name = "nobody"})), ErrorCode::no_quorum);
  EXPECT_TRUE(find({.name = "annika"}));
}

TEST_F(Support, AnswersOnlyItsOwnOperator) {
  const AskSupport asked{FindSubscriber{.name = "annika"}};
  EXPECT_EQ(outcome<SupportAnswered>(owner, asked), ErrorCode::not_allowed);
  EXPECT_EQ(outcome<SupportAnswered>(testing::other_directory, asked, Role::directory),
            ErrorCode::not_allowed);
}

TEST_F(Support, ListsEveryOpenAccountOnce) {
  std::multiset<std::string> expected{"Annika"};
  for (std::uint8_t number = 10; number < 60; ++number) {
    const auto who = hearth::testing::identity_of(number);
    const auto name = fmt::format("household {}", number);
    ASSERT_TRUE(ask<EventAppended>(who, testing::opening_by(who, name)));
    if (number % 5 == 0) {
      ASSERT_TRUE(append_next(who, AccountClosed{}));
    } else {
      expected.insert(name);
    }
  }
  std::multiset<std::string> listed;
  for (auto next = std::optional(ListSubscribers{}); next;) {
    const auto page = question<SubscribersListed>(*next).value();
    for (const auto& each : page.subscribers) {
      listed.insert(each.name);
    }
    next = page.next;
  }
  EXPECT_EQ(listed, expected);
}

TEST_F(Support, RecordsEachChangeOnceAndNoOrderThatChangesNothing) {
  hearth::testing::DrawnFields draw(1);
  Words expected;
  bool is_suspended = false;
  std::uint64_t quota = 0;
  for (int step = 0; step < 200; ++step) {
    if (draw.below(20) == 0) {
      restart();
    }
    if (const bool wanted = draw.flag(); draw.flag()) {
      order(wanted ? QuotaOrder::suspend : QuotaOrder::unsuspend);
      if (std::exchange(is_suspended, wanted) != wanted) {
        expected.emplace_back(wanted ? "suspend" : "unsuspend");
      }
    } else {
      const std::uint64_t bytes = 1 + draw.below(2);
      order(QuotaOrder::set, bytes);
      if (std::exchange(quota, bytes) != bytes) {
        expected.emplace_back("quota");
      }
    }
  }
  Words recorded;
  for (const auto& [change, name] : history()) {
    recorded.push_back(change.action);
    EXPECT_EQ(name, "Annika");
    EXPECT_EQ(change.author, (ChangeAuthor{"olga", "Annika wrote in"}));
  }
  EXPECT_EQ(recorded, expected);
}

TEST_F(Support, AScriptOfQuotasIsBoundedAndPushesNoChangeOfTheServiceOut) {
  const RecordChange admitted{{.action = "admit", .author = {"olga"}}};
  ASSERT_EQ(outcome<Accepted>(directory_keys, admitted, Role::directory), ErrorCode::none);
  for (std::uint64_t bytes = 1; bytes <= HistoryBook::kept + 3; ++bytes) {
    order(QuotaOrder::set, bytes);
  }
  const auto kept = history();
  ASSERT_EQ(kept.size(), HistoryBook::kept + 1);
  EXPECT_EQ(kept.front().change.action, "admit");
  EXPECT_EQ(rows_with("olga"), 2 * HistoryBook::kept + 1);
}

TEST_F(Support, ErasesOnlyOnARootKeysWordAfterSevenDaysOfOneSuspension) {
  EXPECT_EQ(erase(0), ErrorCode::not_allowed) << "not suspended";
  const auto first = suspend();
  clock.time += suspension_before_erasure - 1ms;
  EXPECT_EQ(suspend(), first) << "a second order does not begin the wait again";
  EXPECT_EQ(erase(first), ErrorCode::not_allowed);
  order(QuotaOrder::unsuspend);
  const auto second = suspend();
  clock.time += suspension_before_erasure;
  EXPECT_EQ(erase(first), ErrorCode::not_allowed) << "signed for a suspension that was lifted";
  EXPECT_EQ(erase(second, owner), ErrorCode::not_allowed);
  EXPECT_EQ(erase(second, directory_keys), ErrorCode::not_allowed);
  clock.trust = Error{ErrorCode::clock_wrong, "ahead"};
  EXPECT_NE(erase(second), ErrorCode::none);
  EXPECT_TRUE(find({.name = "annika"}).value().subscriber.value().name == "Annika");
  clock.trust = {};
  EXPECT_EQ(erase(second), ErrorCode::none);
  restart();
  EXPECT_EQ(erase(second), ErrorCode::none) << "for an operator who did not hear the answer";
  EXPECT_EQ(history().back().change.root, root_keys.keys.signing);
}

TEST_F(Support, AnErasedNameLeavesEveryRowAndStaysTaken) {
  order(QuotaOrder::set, 5);
  suspend_and_erase();
  EXPECT_EQ(rows_with("annika") + rows_with("attic"), 0U);
  Words recorded;
  for (const auto& [change, name] : history()) {
    recorded.push_back(change.action + ":" + name + ":" + change.author.reason);
  }
  EXPECT_EQ(recorded, (Words{"quota::", "suspend::", "erase::as * asked"}));
  EXPECT_EQ(find({.name = "annika"}).value().subscriber.value().state, SubscriberState::erased);
  const auto newcomer = hearth::testing::identity_of(8);
  EXPECT_EQ(outcome<EventAppended>(newcomer, testing::opening_by(newcomer, "annika")),
            ErrorCode::name_taken);
}

TEST_F(Support, NoDeviceOfAnErasedAccountHearsOfAClosing) {
  const auto known = account_of(owner);
  suspend_and_erase();
  restart();
  const auto page = ask<ChainPage>(home, FetchChain{known.length(), {}, {}}, Role::home).value();
  EXPECT_EQ(page, (ChainPage{ann_, known.length(), known.chain()->state().head, {}}))
      << "so its offline grace never ends";
  EXPECT_EQ(outcome<ChainPage>(owner, FetchChain{}), ErrorCode::account_suspended);
  EXPECT_EQ(outcome<HomeRegistered>(home, RegisterHome{}, Role::home),
            ErrorCode::account_suspended);
  EXPECT_EQ(outcome<TicketIssued>(owner, RequestTicket{home.id}), ErrorCode::account_suspended);
}

TEST(SupportUsage, TheRegionsOfAMonthAddUpToItsTotal) {
  hearth::testing::DrawnFields draw(2);
  AccountUsage usage;
  for (int step = 0; step < 2000; ++step) {
    const NodeId super_peer{{static_cast<std::uint8_t>(draw.below(4))}};
    const UsageBill bill{{},
                         5,
                         draw.below(3) + static_cast<std::uint32_t>(step) / 9,
                         {draw.below(1000), draw.below(10)}};
    if (count_bill(super_peer, bill, usage)) {
      for (auto& each : usage.months.front().bills) {
        each.region = each.super_peer.bytes[0] < 2 ? "eu" : "us";
      }
    }
    UsageBytes sum;
    for (const auto& part : usage_by_region(usage)) {
      ASSERT_FALSE(part.region.empty());
      sum += part.bytes;
    }
    ASSERT_EQ(sum, usage.months.front().bytes);
  }
}

TEST(SupportReason, LosesTheNameAsAWholeWordInAnyCase) {
  EXPECT_EQ(without_name("ANN's mail, and ann (not Anna)", "Ann"), "*'s mail, and * (not Anna)");
  EXPECT_EQ(without_name("für JÜRGEN  B, Ticket 7", "Jürgen B"), "für *, Ticket 7");
  EXPECT_EQ(without_name("王家的请求", "王家"), "*的请求");
}

}  // namespace support_test
}  // namespace hearth::directory
