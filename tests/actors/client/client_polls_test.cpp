// When a client asks a directory for the list of its homes.

#include "messages/home/library_question.hpp"
#include "tests/support/client_bench.hpp"

#include <gtest/gtest.h>

namespace hearth::client::testing {
namespace {

class ClientPolls : public ClientBench {
 protected:
  void SetUp() override {
    open_session();
    tick(HomesSchedule::period_least);  // This poll was planned while the session was missing.
    list({{attic.keys, {relay_a.id, relay_b.id}}});
  }

  /// Asks for a page every second, and answers each poll with the attic at `super_peers`.
  int polls_while_browsing(int seconds, const std::vector<NodeId>& super_peers) {
    int polls = 0;
    for (int second = 0; second < seconds; ++second) {
      tick(1s);
      ask_ui(++question_, AskHome{attic.id, home::BrowseItems{{}, {}, 10}});
      refuse(home::BrowseItems::kind, ErrorCode::item_gone);
      if (const auto ask = asked(directory::ListHomes::kind)) {
        ++polls;
        const directory::HomesListed listed{{{attic.keys, super_peers}}, book.events().size()};
        take(bench.step(Answered{ask->token, pack({}, listed)}));
      }
    }
    return polls;
  }
  void add_cellar() {
    book.enrol(cellar, directory::DeviceKind::home, owner);
    list({{attic.keys, {relay_a.id, relay_b.id}}, {cellar.keys, {}}});
  }

  std::uint64_t question_ = 100;
};

TEST_F(ClientBench, CallsAThirdDirectoryOnlyWhileItsOwnTwoStayAway) {
  auto all = nodes();
  const auto distant = identity_of(21);
  all.nodes.push_back({identity_of(20).keys, Role::directory, "eu", {{"127.0.0.1", 5}}, {}, true});
  all.nodes.push_back({distant.keys, Role::directory, "us", {{"127.0.0.1", 6}}, {}, true});
  test::Disk own_disk;
  test::MachineBench<ClientMachine> client{own_disk, ClientMachine::Config{self.id, "eu", all}};
  take(client.start());
  const auto own = last_order<Dial>().value_or(Dial{}).node;
  take(client.step(TimerFired{1}));
  orders.clear();
  client.now += 9s;
  take(client.step(TimerFired{1}));
  EXPECT_FALSE(last_order<Dial>());
  client.now += 1s;
  take(client.step(TimerFired{1}));
  const auto third = last_order<Dial>().value_or(Dial{}).node;
  EXPECT_FALSE(third.is_zero());

  PeerUp up;
  up.peer.node = own;
  up.peer.role = Role::directory;
  take(client.step(up));
  EXPECT_EQ(last_order<LetGo>().value_or(LetGo{}).node, third);
}

TEST_F(ClientPolls, EveryThirtySecondsWhileItIsUsed) {
  EXPECT_EQ(polls_while_browsing(95, {relay_a.id, relay_b.id}), 3);
}

TEST_F(ClientPolls, EveryTwoSecondsWhileAHomeLacksItsStandby) {
  ASSERT_EQ(polls_while_browsing(30, {relay_a.id}), 1);
  EXPECT_EQ(polls_while_browsing(10, {relay_a.id}), 5);
}

TEST_F(ClientPolls, AtOnceWhenItLosesAHomeInUse) {
  tick(5s);
  take(bench.step(PeerDown{attic.id, 4}));
  EXPECT_TRUE(asked(directory::ListHomes::kind));
}

TEST_F(ClientPolls, EverySecondWhileAUserWaitsForAnOfflineHome) {
  take(bench.step(PeerDown{attic.id, 4}));
  tick(2s);
  list({{attic.keys, {}}});
  ask_ui(1, AskHome{attic.id, home::BrowseItems{{}, {}, 10}});
  tick(2s);
  list({{attic.keys, {}}});
  tick(1s);
  EXPECT_TRUE(asked(directory::ListHomes::kind));
}

TEST_F(ClientPolls, NotWhenItLosesAHomeAtRest) {
  tick(31s);
  list({{attic.keys, {relay_a.id, relay_b.id}}});
  tick(5s);
  take(bench.step(PeerDown{attic.id, 4}));
  EXPECT_FALSE(asked(directory::ListHomes::kind));
}

TEST_F(ClientPolls, BeforeItShowsItsHomes) {
  tick(10s);
  ask_ui(1, ShowHomes{});
  answer(home::DescribeHome::kind, home::HomeDescribed{});
  ASSERT_EQ(answer_to(1), nullptr);
  add_cellar();
  ASSERT_NE(answer_to(1), nullptr);
  EXPECT_EQ(std::get<HomesView>(answer_to(1)->value()).homes.size(), 2U);
}

TEST_F(ClientPolls, BeforeItCallsAHomeUnknown) {
  tick(10s);
  ask_ui(1, AskHome{cellar.id, home::ShowItem{}});
  add_cellar();
  EXPECT_EQ(answer_to(1), nullptr) << "the question waits for a session with the new home";
}

TEST_F(ClientPolls, AndWaitsOnlyASecondForTheList) {
  tick(10s);
  ask_ui(1, AskHome{cellar.id, home::ShowItem{}});
  tick(HedgedReads::patience_most);
  EXPECT_EQ(answer_to(1), nullptr);
  EXPECT_TRUE(timers.contains(bench.now + 500ms));
  tick(500ms);
  ASSERT_NE(answer_to(1), nullptr);
  EXPECT_EQ(answer_to(1)->error().code, ErrorCode::home_unknown);
}

}  // namespace
}  // namespace hearth::client::testing
