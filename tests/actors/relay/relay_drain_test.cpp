// How a super-peer is emptied.

#include "actors/relay/relay_machine.hpp"
#include "messages/relay/relay_messages.hpp"
#include "tests/support/relay_fixture.hpp"

namespace hearth::relay {
namespace {

using namespace std::chrono_literals;

class RelayDrain : public test::RelayTest {
 protected:
  DrainShown order(std::optional<bool> draining, Millis within = DrainAsked::patience) {
    const auto effects = bench->step(RelayExternal(DrainAsked{7, draining, within}));
    const auto shown = only<DrainShown>(effects.commands);
    EXPECT_EQ(shown.size(), 1U);
    return shown.empty() ? DrainShown{} : shown[0];
  }

  /// Who is told to leave at the next tick.
  std::vector<NodeId> told() {
    pass(500ms);
    last = bench->step(TimerFired{1});
    std::vector<NodeId> nodes;
    for (const auto& tell : last.tells) {
      EXPECT_TRUE(unpack<LeaveRelay>(tell.envelope));
      nodes.push_back(tell.to);
    }
    std::sort(nodes.begin(), nodes.end());
    return nodes;
  }

  PairId play() {
    const OpenWanted wanted{1, client.id, {home.id, ticket(), Bytes{1, 2, 3}}};
    const auto expected = only<ExpectLeg>(bench->step(RelayExternal(wanted)).commands);
    return expected.empty() ? 0 : expected[0].pair;
  }

  std::vector<NodeId> both() const {
    return {std::min(home.id, client.id), std::max(home.id, client.id)};
  }

  Effects last;
};

TEST_F(RelayDrain, TellsHomesAndClientsToLeaveAndSaysSoAgain) {
  gather();
  EXPECT_TRUE(told().empty());
  EXPECT_TRUE(order(true).draining);
  EXPECT_EQ(told(), both());
  EXPECT_TRUE(told().empty());
  pass(60s);
  EXPECT_EQ(told(), both());
}

TEST_F(RelayDrain, TakesNoHomeButServesThoseThatAreStillHere) {
  gather();
  order(true);
  EXPECT_NE(play(), 0U);
  EXPECT_EQ(attach(), ErrorCode::none) << "it is attached";
  bench->step(PeerDown{home.id, 1});
  up(home, Role::home);
  EXPECT_EQ(attach(), ErrorCode::stopping);
}

TEST_F(RelayDrain, SaysWhenItIsEmpty) {
  gather();
  EXPECT_EQ(order(true).counts.homes, 1U);
  bench->step(PeerDown{home.id, 1});
  const auto shown = order(std::nullopt);
  EXPECT_TRUE(shown.draining);
  EXPECT_EQ(shown.id, 7U);
  EXPECT_EQ(shown.counts.homes, 0U);
}

TEST_F(RelayDrain, CutsWhatHasNotMovedWhenItsTimeIsOver) {
  gather();
  const auto pair = play();
  order(true, 10s);
  told();
  EXPECT_TRUE(only<CutPairs>(last.commands).empty());
  pass(10s);
  told();
  const auto cut = only<CutPairs>(last.commands);
  ASSERT_EQ(cut.size(), 1U);
  EXPECT_EQ(cut[0].pairs, std::vector{pair});
  EXPECT_EQ(cut[0].reason, ErrorCode::stopping);
  EXPECT_EQ(only<DropPeer>(last.link).at(0).node, home.id);
  EXPECT_EQ(order(std::nullopt).counts.homes, 0U);
}

TEST_F(RelayDrain, DrainsOnAfterARestartUntilItIsToldNotTo) {
  boot();
  order(true);
  boot();
  EXPECT_TRUE(order(std::nullopt).draining);
  up(home, Role::home);
  EXPECT_EQ(attach(), ErrorCode::stopping);
  EXPECT_FALSE(order(false).draining);
  EXPECT_EQ(attach(), ErrorCode::none);
  EXPECT_TRUE(told().empty());
  boot();
  EXPECT_FALSE(order(std::nullopt).draining);
}

TEST_F(RelayDrain, IsNotForgottenWithTheRecordsBelowASnapshot) {
  boot({.snapshot_after = 1});
  order(true);
  up(home, Role::home);
  for (int start = 0; start < 3; ++start) {
    boot();  // each begins with a snapshot
  }
  EXPECT_TRUE(order(std::nullopt).draining);
}

TEST_F(RelayDrain, EmptiesAFullOneOverHalfAMinute) {
  boot();
  constexpr std::size_t many = 2000;
  for (std::size_t i = 0; i < many; ++i) {
    auto who = client;
    who.id.bytes[0] = static_cast<std::uint8_t>(i >> 8U);
    who.id.bytes[1] = static_cast<std::uint8_t>(i);
    up(who, Role::client);
  }
  order(true);
  std::size_t all = 0;
  for (int tick = 0; tick < 65; ++tick) {
    const auto now = told();
    EXPECT_LE(now.size(), many / 64);
    all += now.size();
    for (const auto& leaving : now) {  // The pace must not fall with the number that are left.
      bench->step(PeerDown{leaving, 1});
    }
  }
  EXPECT_EQ(all, many);
}

TEST_F(RelayDrain, TellsClientsBeforeHomes) {
  gather();
  for (std::uint8_t i = 0; i < 20; ++i) {
    auto who = client;
    who.id.bytes[0] = 255;
    who.id.bytes[1] = i;
    up(who, Role::client);
  }
  order(true);
  EXPECT_EQ(std::ranges::count(told(), home.id), 0);
  EXPECT_EQ(std::ranges::count(told(), home.id), 1);
}

}  // namespace
}  // namespace hearth::relay
