// What a super-peer meters and for whom, and how the account's group comes to hear of it.

#include "actors/relay/relay_machine.hpp"
#include "messages/relay/relay_events.hpp"
#include "tests/support/relay_fixture.hpp"

namespace hearth::relay {
namespace {

using namespace std::chrono_literals;
using directory::ReportUsage;
using directory::UsageBill;
using directory::UsageBytes;

constexpr auto next_round = UsageOutbox::told_every;
constexpr auto large = limits::small_bill_bytes;

class RelayUsage : public test::RelayTest {
 protected:
  /// The pair of a stream that begins, or 0 and `denied`.
  PairId play(const seal::Identity& from) {
    auto leave_for = leave(directory);
    leave_for.home = from.id;
    const OpenWanted wanted{
        ++connections, client.id, {from.id, sign_ticket(leave_for, directory.signing_seed), {}}};
    const auto commands = bench->step(RelayExternal(wanted)).commands;
    const auto denials = only<DenyOpen>(commands);
    denied = denials.empty() ? ErrorCode::none : denials[0].reason;
    return denials.empty() ? only<ExpectLeg>(commands).at(0).pair : 0;
  }
  PairId play() { return play(home); }
  void meter(PairId pair, std::uint64_t to_client, std::uint64_t to_home = 0) {
    bench->step(RelayExternal(PairsMetered{{{pair, to_client, to_home}}}));
  }

  /// What is on the disk, and not counted as far as it is known here.
  std::vector<UsageBill> written() const {
    std::vector<UsageBill> bills;
    const auto visited =
        disk.log.rows(Machine::stream, "u", [&bills](std::string_view, BytesView row) {
          bills.push_back(std::get<UsageBill>(decode<RelayEvent>(row).value()));
          return Result<void>();
        });
    EXPECT_TRUE(visited.ok());
    return bills;
  }

  /// What directories are told at the next tick.
  std::vector<UsageBill> told(Millis after = 500ms) {
    pass(after);
    std::vector<UsageBill> bills;
    last = bench->step(TimerFired{1});
    for (const auto& ask : last.asks) {
      if (const auto report = unpack<ReportUsage>(ask.envelope)) {
        bills.push_back(report.value().bill);
        may_wait = report.value().may_wait;
        to = ask.to;
        token = ask.token;
      }
    }
    return bills;
  }
  void take() { bench->step(Answered{token, envelope(directory, Accepted{})}); }
  void refuse(ErrorCode code) { bench->step(Answered{token, Error{code, {}}}); }

  /// A directory is here, too.
  void gather_all(RelayLimits limits = {}) {
    boot(limits);
    up(home, Role::home);
    ASSERT_EQ(attach(), ErrorCode::none);
    up(client, Role::client);
    up(directory, Role::directory);
  }

  Effects last;
  ErrorCode denied = ErrorCode::none;
  ConnectionId connections = 0;
  NodeId to;
  bool may_wait = false;  ///< The bill that was told last.
  std::uint64_t token = 0;
};

TEST_F(RelayUsage, AddsUpAllStreamsForTheAccountThatTheCertificateNames) {
  gather();
  const auto first = play();
  const auto second = play();
  bench->step(RelayExternal(PairsMetered{{{first, 100, 1}, {second, 10, 2}}}));
  meter(first, 1000);
  ASSERT_EQ(written().size(), 1U);
  EXPECT_EQ(written()[0].account, household);
  EXPECT_EQ(written()[0].month, directory::month_of(clock.time));
  EXPECT_EQ(written()[0].bytes, (UsageBytes{1110, 3}));
}

// Later would be too late: the rest may be of an interval of the engine already, and P9 allows one.
TEST_F(RelayUsage, WritesTheRestOfAStreamOnceAndAtTheNextTick) {
  gather();
  const auto pair = play();
  bench->step(RelayExternal(PairEnded{{pair, 50, 5}, ErrorCode::none}));
  bench->step(RelayExternal(PairEnded{{pair, 50, 5}, ErrorCode::none}));
  told();
  ASSERT_EQ(written().size(), 1U);
  EXPECT_EQ(written()[0].bytes, (UsageBytes{50, 5}));
}

TEST_F(RelayUsage, WritesAtOnceWhenTheEngineStops) {
  gather();
  bench->step(RelayExternal(PairEnded{{play(), 50, 5}, ErrorCode::stopping}));
  EXPECT_EQ(written().size(), 1U);
}

TEST_F(RelayUsage, TellsABillUntilAllOfItIsCounted) {
  gather_all();
  const auto pair = play();
  meter(pair, large);
  const auto first = told();
  EXPECT_EQ(first, written());
  EXPECT_EQ(bench->machine().counts().bills, 1U);
  refuse(ErrorCode::outcome_unknown);
  EXPECT_TRUE(told().empty());

  meter(pair, 10);
  const auto again = told(UsageOutbox::told_every_in_haste);
  ASSERT_EQ(again.size(), 1U);
  EXPECT_EQ(again[0].number, first.at(0).number) << "or it would count twice";
  EXPECT_EQ(again[0].bytes.to_clients, large + 10);
  meter(pair, 1);  // while it is under way
  take();
  EXPECT_EQ(bench->machine().counts().bills, 1U);

  const auto last = told(next_round);
  ASSERT_EQ(last.size(), 1U);
  EXPECT_EQ(last[0].bytes.to_clients, large + 11);
  take();
  EXPECT_EQ(told(next_round), last) << "the rest was small, and has stopped growing";
  take();
  EXPECT_TRUE(told(next_round).empty());
  EXPECT_TRUE(written().empty()) << "nothing is kept of what is counted";
  EXPECT_EQ(bench->machine().counts().bills, 0U);

  meter(pair, 5);
  EXPECT_GT(written().at(0).number, first.at(0).number);
  EXPECT_EQ(written()[0].bytes.to_clients, 5U);
}

TEST_F(RelayUsage, ReportsASmallBillInEveryRoundAndLetsItWaitForAQuarterOfAnHour) {
  gather_all();
  const auto pair = play();
  Millis waited{0};
  do {
    ASSERT_LT(waited, 15min);
    meter(pair, 100);
    ASSERT_EQ(told(next_round), written());
    EXPECT_EQ(bench->machine().counts().bills, 1U);
    take();
    waited += next_round;
  } while (may_wait);
  EXPECT_GT(waited, 20 * next_round);
  EXPECT_EQ(bench->machine().counts().bills, 0U);
}

TEST_F(RelayUsage, HasASmallBillCountedOnceItStopsGrowing) {
  gather_all();
  meter(play(), 100);
  const auto bill = told();
  EXPECT_TRUE(may_wait);
  take();
  EXPECT_EQ(told(next_round), bill);
  EXPECT_FALSE(may_wait);
}

TEST_F(RelayUsage, LetsNoLargeBillWait) {
  gather_all();
  meter(play(), large - 1, 1);
  EXPECT_EQ(told().size(), 1U);
  EXPECT_FALSE(may_wait);
}

TEST_F(RelayUsage, LetsNoBillWaitInADrain) {
  gather_all();
  meter(play(), 100);
  const auto bill = told();
  take();
  bench->step(RelayExternal(DrainAsked{1, true}));
  EXPECT_EQ(told(UsageOutbox::told_every_in_haste), bill);
  EXPECT_FALSE(may_wait);
}

TEST_F(RelayUsage, HasABillThatWaitedCountedAfterARestart) {
  gather_all();
  meter(play(), 100);
  const auto bill = told();
  take();
  gather_all();
  EXPECT_EQ(told(), bill);
  EXPECT_FALSE(may_wait);
}

TEST_F(RelayUsage, TellsTheNextDirectoryWhenOneTakesNothing) {
  gather_all();
  up(far_directory, Role::directory);
  meter(play(), 100);
  told();
  const auto first = to;
  refuse(ErrorCode::no_quorum);
  EXPECT_EQ(told(UsageOutbox::told_every_in_haste).size(), 1U);
  EXPECT_NE(to, first);
}

TEST_F(RelayUsage, GoesOnWithItsBillsAfterARestart) {
  gather();
  meter(play(), 100);
  const auto before = written();
  gather_all();
  EXPECT_EQ(told(next_round), before);
  meter(play(), 11);
  ASSERT_EQ(written().size(), 1U);
  EXPECT_EQ(written()[0].number, before.at(0).number);
  EXPECT_EQ(written()[0].bytes.to_clients, 111U);
}

TEST_F(RelayUsage, BeginsANewBillWithTheMonth) {
  clock.time = test::noon + 30 * 24h + 11h;  // an hour before February
  gather_all();
  const auto pair = play();
  meter(pair, 100);
  pass(2h);
  meter(pair, 10);
  const auto bills = written();
  ASSERT_EQ(bills.size(), 2U);
  EXPECT_EQ(bills[1].month, bills[0].month + 1);
  EXPECT_EQ(bills[0].bytes.to_clients, 100U);
  EXPECT_EQ(bills[1].bytes.to_clients, 10U);
}

TEST_F(RelayUsage, KeepsItsMonthWhileItsClockIsRefuted) {
  gather_all();
  const auto pair = play();
  meter(pair, 100);
  clock.time += 400 * 24h;
  clock.trust = Error{ErrorCode::clock_wrong, ""};
  meter(pair, 10);
  ASSERT_EQ(written().size(), 1U);
  EXPECT_EQ(written()[0].month, directory::month_of(test::noon));
  EXPECT_EQ(written()[0].bytes.to_clients, 110U);
}

/// Back-pressure: who has a bill already costs no room.
TEST_F(RelayUsage, BeginsNoStreamsOfOthersWhenItsOutboxIsFull) {
  gather_all({.bills = 1});
  up(stranger, Role::home);
  const auto attached =
      ask(stranger, Role::home, AttachHome{certificate(directory, stranger.keys, AccountId{{8}})});
  ASSERT_EQ(attached, ErrorCode::none);
  meter(play(), 100);
  EXPECT_NE(play(), 0U);
  EXPECT_EQ(play(stranger), 0U);
  EXPECT_EQ(denied, ErrorCode::overloaded);
  told();
  take();
  told();
  EXPECT_NE(play(stranger), 0U);
}

TEST_F(RelayUsage, BeginsNoStreamOfAnAccountThatHasUsedUpItsQuota) {
  gather_all();
  const auto pair = play();
  meter(pair, 100);
  const auto bill = told();
  refuse(ErrorCode::quota_exceeded);
  EXPECT_EQ(bench->machine().counts().bills, 0U) << "it is counted";
  EXPECT_EQ(play(), 0U);
  EXPECT_EQ(denied, ErrorCode::quota_exceeded);
  EXPECT_EQ(ask(client, Role::client, OpenTunnel{home.id, 1, ticket()}), ErrorCode::quota_exceeded);
  EXPECT_TRUE(told().empty());

  pass(limits::ticket_renewal);
  EXPECT_EQ(ask(client, Role::client, PresentTicket{home.id, ticket()}), ErrorCode::quota_exceeded);
  EXPECT_EQ(told(limits::ticket_renewal), bill)
      << "by telling the same it asks whether that is still so";
  EXPECT_TRUE(only<CutPairs>(last.commands).empty()) << "what runs goes on";
  take();
  EXPECT_NE(play(), 0U);
}

TEST_F(RelayUsage, TellsAClientThatFetchesSmallObjectsWhenTheQuotaIsUsedUp) {
  gather_all();
  EXPECT_EQ(ask(client, Role::client, PresentTicket{home.id, ticket()}), ErrorCode::none);
  meter(play(), 100);
  told();
  refuse(ErrorCode::quota_exceeded);
  pass(limits::ticket_renewal);
  EXPECT_EQ(ask(client, Role::client, PresentTicket{home.id, ticket()}), ErrorCode::quota_exceeded);
  told(limits::ticket_renewal);
  EXPECT_TRUE(only<CutPairs>(last.commands).empty()) << "the ticket stands all the same";
}

TEST_F(RelayUsage, ServesNoHomeOfAnAccountThatWasDeleted) {
  gather_all();
  up(stranger, Role::home);
  const AttachHome neighbour{certificate(directory, stranger.keys, AccountId{{8}})};
  ASSERT_EQ(ask(stranger, Role::home, neighbour), ErrorCode::none);
  const auto pair = play();
  ASSERT_NE(play(stranger), 0U);
  meter(pair, 100);
  told();
  last = bench->step(Answered{token, Error{ErrorCode::account_closed, {}}});
  const auto cut = only<CutPairs>(last.commands);
  ASSERT_EQ(cut.size(), 1U);
  EXPECT_EQ(cut[0].pairs, std::vector{pair});
  const auto dropped = only<DropPeer>(last.link);
  ASSERT_EQ(dropped.size(), 1U);
  EXPECT_EQ(dropped[0].node, home.id);
  EXPECT_EQ(bench->machine().homes(), std::set{stranger.id});
  EXPECT_EQ(bench->machine().counts().bills, 0U) << "nobody is left to tell";
  up(home, Role::home);
  EXPECT_EQ(attach(), ErrorCode::account_closed);
}

// It may have lied.
TEST_F(RelayUsage, ForgetsWhatADirectorySaidOfAccountsOnceItIsStruck) {
  gather_all();
  meter(play(), 100);
  told();
  bench->step(Answered{token, Error{ErrorCode::account_closed, {}}});
  up(home, Role::home);
  const AttachHome by_another{certificate(far_directory, home.keys)};
  ASSERT_EQ(ask(home, Role::home, by_another), ErrorCode::account_closed);
  auto newer = nodes();
  newer.nodes.pop_back();
  ASSERT_EQ(newer.find(directory.id), nullptr);
  bench->step(NodesListed{newer});
  EXPECT_EQ(ask(home, Role::home, by_another), ErrorCode::none);
}

TEST_F(RelayUsage, KeepsNoRecordsThatItsSnapshotsStandFor) {
  gather();
  const auto pair = play();
  const auto often = 3 * RelayLimits{}.snapshot_after;
  for (std::uint64_t i = 0; i < often; ++i) {
    meter(pair, 1, 1);
  }
  const auto kept_after = [this](storage::Sequence after) {
    std::size_t count = 0;
    const auto replayed =
        disk.log.replay(Machine::stream, after, [&count](storage::Sequence, BytesView) {
          ++count;
          return Result<void>();
        });
    return replayed ? count : 0;
  };
  const auto newest = disk.log.last_sequence(Machine::stream).value();
  EXPECT_EQ(newest, often + 1);
  EXPECT_EQ(kept_after(0), 0U) << "the first ones are gone";
  EXPECT_GT(kept_after(newest - 10), 0U);
  boot();
  EXPECT_EQ(bench->machine().epoch(), 2U);
  EXPECT_EQ(written().at(0).bytes, (UsageBytes{often, often}));
}

TEST(UsageOutbox, HasSomeBillsUnderWayAtATime) {
  constexpr std::size_t many = 100;
  UsageOutbox outbox(many);
  for (std::size_t i = 0; i < many; ++i) {
    outbox.meter(AccountId{{static_cast<std::uint8_t>(i)}}, {10, 0});
  }
  storage::Append append;
  outbox.write(1, 1, append);
  EXPECT_EQ(append.records.size(), many);
  const Instant now{1h};
  auto under_way = outbox.due(now, false);
  ASSERT_EQ(under_way.size(), UsageOutbox::under_way_max);
  EXPECT_TRUE(outbox.due(now, false).empty());
  std::size_t all = 0;
  for (; !under_way.empty(); ++all) {
    EXPECT_TRUE(outbox.answered(under_way.back(), ErrorCode::none));
    under_way.pop_back();
    const auto more = outbox.due(now, false);
    under_way.insert(under_way.end(), more.begin(), more.end());
  }
  EXPECT_EQ(all, many);
  EXPECT_EQ(outbox.open_bills(), 0U);
}

}  // namespace
}  // namespace hearth::relay
