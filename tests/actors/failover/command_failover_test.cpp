// How a manager and a directory's front get commands past a silent directory.

#include "actors/client/manager_machine.hpp"
#include "tests/support/account_desk.hpp"
#include "tests/support/directory_place.hpp"

#include <gtest/gtest.h>

namespace hearth::client {
namespace {

using namespace std::chrono_literals;
using hearth::testing::identity_of;

class ManagerFailover : public ::testing::Test {
 public:
  ManagerFailover() {
    for (const auto& directory : {nearest, second, third}) {
      PeerUp up;
      up.peer.node = directory;
      static_cast<void>(machine.step(up, {}));
    }
  }
  std::vector<Ask> enrol(std::uint8_t number) {
    const directory::Device device{identity_of(number).keys, directory::DeviceKind::player, "tv"};
    return machine.step(AccountCommand{number, Wish{EnrolDevice{device}}}, {}).asks;
  }
  /// The first append, after the fetch before it.
  Ask first_append() {
    return machine.step(Answered{enrol(10).at(0).token, pack({}, book.page(0))}, {}).asks.at(0);
  }
  static directory::SignedEvent event_in(const Ask& ask) {
    return unpack<directory::AppendEvent>(ask.envelope).value().event;
  }
  ManagerMachine::Effects report_silent(const NodeId& directory) {
    return machine.step(PeerHealth{directory, 0, {}, true}, {});
  }
  std::vector<Ask> retried() { return machine.step(TimerFired{1}, {}).asks; }

  const NodeId nearest{{1}};
  const NodeId second{{2}};
  const NodeId third{{3}};
  hearth::testing::ChainBook book{identity_of(2)};
  ManagerMachine machine{identity_of(2), {nearest, second, third}};
};

TEST_F(ManagerFailover, SendsTheSameEventToADirectoryThatIsNotSilent) {
  const auto first = first_append();
  static_cast<void>(report_silent(second));
  EXPECT_LE(report_silent(nearest).timers.at(0).after, 10ms);
  const auto again = retried().at(0);
  EXPECT_EQ(again.to, third);
  EXPECT_EQ(event_in(again), event_in(first));
  const auto done = pack({}, directory::EventAppended{book.account(), 2});
  EXPECT_EQ(machine.step(Answered{again.token, done}, {}).commands.size(), 1U);
  EXPECT_TRUE(machine.step(Answered{first.token, done}, {}).commands.empty());
}

TEST_F(ManagerFailover, TakesAWaitingCommandAwayFromALateDirectory) {
  const auto first = first_append();
  static_cast<void>(machine.step(PeerHealth{nearest, 0, {}, false, true}, {}));
  const auto again = retried().at(0);
  EXPECT_EQ(again.to, second);
  EXPECT_EQ(event_in(again), event_in(first));
}

TEST_F(ManagerFailover, StaysWhenAllDirectoriesAreLate) {
  for (const auto& directory : {third, second, nearest}) {
    static_cast<void>(machine.step(PeerHealth{directory, 0, {}, false, true}, {}));
  }
  EXPECT_EQ(first_append().to, nearest);
}

TEST_F(ManagerFailover, TakesTheFirstDirectoryThatReturnsAfterAllWereLost) {
  for (const auto& directory : {nearest, second, third}) {
    static_cast<void>(machine.step(PeerDown{directory, 0}, {}));
  }
  PeerUp up;
  up.peer.node = enrol(10).at(0).to == third ? second : third;
  EXPECT_LE(machine.step(up, {}).timers.at(0).after, 10ms);
  EXPECT_EQ(retried().at(0).to, up.peer.node);
}

TEST_F(ManagerFailover, KeepsWaitingWhenAllDirectoriesAreSilent) {
  const auto first = first_append();
  for (const auto& directory : {third, second, nearest}) {
    EXPECT_TRUE(report_silent(directory).timers.empty());
  }
  const auto done = pack({}, directory::EventAppended{book.account(), 2});
  EXPECT_EQ(machine.step(Answered{first.token, done}, {}).commands.size(), 1U);
}

TEST_F(ManagerFailover, TriesEachDirectoryQuicklyAndThenSlowsDown) {
  auto ask = enrol(10).at(0);
  ask = machine.step(Answered{ask.token, pack({}, book.page(0))}, {}).asks.at(0);
  for (const auto& [next, pause] : {std::pair(second, 10ms), std::pair(third, 10ms),
                                    std::pair(nearest, 10ms), std::pair(second, 200ms)}) {
    const auto effects = machine.step(Answered{ask.token, Error{ErrorCode::no_quorum, {}}}, {});
    EXPECT_EQ(effects.timers.at(0).after, pause);
    ask = retried().at(0);
    EXPECT_EQ(ask.to, next);
  }
}

TEST_F(ManagerFailover, SignsAFurtherChangeWithoutAFetchUntilTheChainHasMoved) {
  const auto first = first_append();
  const auto next = enrol(11).at(0);
  EXPECT_EQ(directory::read_event(event_in(next)).value().event.previous, hash_of(event_in(first)));
  const Error moved{ErrorCode::chain_moved, {}};
  EXPECT_TRUE(machine.step(Answered{first.token, moved}, {}).asks.empty());
  const auto fetch = machine.step(Answered{next.token, moved}, {}).asks.at(0);
  EXPECT_EQ(header_of(fetch.envelope).value().kind, directory::FetchChain::kind);
}

TEST_F(ManagerFailover, AReadThatAChangeOvertakesShowsThatChange) {
  const auto change = first_append();
  const auto read = machine.step(AccountCommand{1, Wish{ListDevices{}}}, {}).asks.at(0);
  const auto done = pack({}, directory::EventAppended{book.account(), 2});
  EXPECT_EQ(machine.step(Answered{change.token, done}, {}).commands.size(), 1U);
  const auto listed = machine.step(Answered{read.token, pack({}, book.page(1))}, {}).commands.at(0);
  ASSERT_TRUE(listed.answer.ok()) << "the shorter chain is no fork";
  EXPECT_EQ(std::get<DevicesListed>(listed.answer.value()).devices.size(), 2U);
}

}  // namespace
}  // namespace hearth::client

namespace hearth::directory::testing {
namespace {

class FrontFailover : public ::testing::Test {
 public:
  FrontFailover() { place.leader = old_leader; }

  void ask() {
    Header header;
    header.from = {owner.id, "manager"};
    header.to = {directory_keys.id, "accounts"};
    place.step(Delivered{ReplyTo{owner.id, 1, ++correlation}, owner.id, Role::client, 1,
                         pack(header, FetchChain{})});
  }
  [[nodiscard]] ErrorCode refusal() const {
    return place.effects.replies.at(0).answer.error().code;
  }

  static constexpr TimerFired next_look{2};
  static constexpr TimerFired election_over{3};
  const NodeId old_leader{{1}};
  const NodeId new_leader{{2}};
  Disks disks;
  test::FixedClock clock;
  Instant fresh_since{};
  DirectoryPlace place{disks, clock, fresh_since};
  std::uint64_t correlation = 0;
};

TEST_F(FrontFailover, GivesBackWhatWasSentToASilentLeaderAndHoldsTheRetryForTheNextOne) {
  ask();
  EXPECT_EQ(place.effects.asks.at(0).to, old_leader);
  place.step(PeerHealth{old_leader, 1, {}, true});
  EXPECT_EQ(refusal(), ErrorCode::outcome_unknown);
  ask();
  place.step(next_look);
  EXPECT_TRUE(place.effects.asks.empty() && place.effects.replies.empty());
  place.leader = new_leader;
  place.step(next_look);
  EXPECT_EQ(place.effects.asks.at(0).to, new_leader);
}

TEST_F(FrontFailover, HoldsARequestDuringAHandoverButNotForLong) {
  PeerUp up;
  up.peer.node = new_leader;
  up.peer.role = Role::directory;
  up.peer.session = 1;
  place.step(up);
  for (const bool is_led_again : {true, false}) {
    place.leader = NodeId{};
    ask();
    for (int look = 1; look < 5; ++look) {
      place.step(next_look);
      ASSERT_TRUE(place.effects.replies.empty());
    }
    place.leader = is_led_again ? new_leader : NodeId{};
    place.step(next_look);
    EXPECT_EQ(place.effects.asks.size(), is_led_again ? 1U : 0U);
    if (is_led_again) {
      place.step(Answered{place.effects.asks.at(0).token, Error{ErrorCode::not_found, {}}});
    }
  }
  EXPECT_EQ(refusal(), ErrorCode::no_quorum);
}

TEST_F(FrontFailover, HoldsARequestDuringAHandoverWhileAThirdDirectoryIsLost) {
  const auto lost = hearth::testing::identity_of(90);
  NodesListed listed;
  listed.nodes = node_list();
  listed.nodes.nodes.push_back({lost.keys, Role::directory, "us", {}, {}, true});
  place.step(listed);
  for (const auto& node : {old_leader, lost.id}) {
    PeerUp up;
    up.peer.node = node;
    up.peer.role = Role::directory;
    up.peer.session = 1;
    place.step(up);
  }
  place.step(PeerDown{lost.id, 1});
  for (const auto& last : {lost.id, old_leader}) {
    place.leader = last;
    place.step(TimerFired{1});
    place.leader = NodeId{};
    ask();
    EXPECT_EQ(place.effects.replies.empty(), last == old_leader);
  }
}

TEST_F(FrontFailover, RefusesAtOnceWhenNoElectionHasReplacedASilentLeader) {
  place.step(PeerHealth{old_leader, 1, {}, true});
  ask();
  place.step(election_over);
  EXPECT_EQ(refusal(), ErrorCode::no_quorum);
  ask();
  EXPECT_EQ(refusal(), ErrorCode::no_quorum);
  place.step(PeerHealth{old_leader, 1, {}, false});
  ask();
  EXPECT_EQ(place.effects.asks.at(0).to, old_leader);
}

}  // namespace
}  // namespace hearth::directory::testing
