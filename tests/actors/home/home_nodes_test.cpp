// Which nodes a home keeps to, and what it needs to be let in there.

#include "messages/seal/ticket.hpp"
#include "tests/support/home_bench.hpp"

#include <range/v3/algorithm/find.hpp>

namespace hearth::home {
namespace {

using namespace hearth::home_testing;

TEST_F(HomeMachineTest, DialsItsNodesAndScansAtTheStart) {
  EXPECT_EQ(effects.link.size(), 2U);
  ASSERT_EQ(effects.commands.size(), 1U);
  EXPECT_EQ(std::get<StartScan>(effects.commands[0]).run, 1U);
}

TEST_F(HomeMachineTest, LooksForAnotherSuperPeerWhileItsOwnAreAway) {
  auto settings = config();
  for (const auto& other : {gateway, stranger}) {
    settings.nodes.nodes.push_back({other.keys, Role::super_peer, "us", {}, {}, false});
  }
  test::Disk other;
  test::MachineBench<HomeMachine> home{other, settings, clock};
  const auto dialled_first = dialled_in(home.start());
  ASSERT_EQ(dialled_first.size(), 3U);  // with the directory
  std::vector<NodeId> dialled;
  for (int tick = 0; tick < 10; ++tick) {
    home.now += Millis(500);
    const auto ticked = home.step(TimerFired{1});
    if (const auto* dial = find_order<Dial>(ticked)) {
      dialled.push_back(dial->node);
    }
  }
  const bool has_gateway = ranges::find(dialled_first, gateway.id) != dialled_first.end();
  EXPECT_EQ(dialled, std::vector<NodeId>{has_gateway ? stranger.id : gateway.id});
}

/// Once as the new list comes, without a restart.
TEST_F(HomeMachineTest, FollowsANewerNodeList) {
  auto newer = nodes();
  newer.nodes.pop_back();  // its super-peer is struck
  newer.nodes.push_back({gateway.keys, Role::super_peer, "us", {}, {}, false});
  newer.nodes.push_back({stranger.keys, Role::directory, "us", {}, {}, true});
  effects = bench.step(NodesListed{newer});
  EXPECT_EQ(dialled_in(effects), (std::vector<NodeId>{stranger.id, gateway.id}));
  const auto* let_go = find_order<LetGo>(effects);
  ASSERT_NE(let_go, nullptr);
  EXPECT_EQ(let_go->node, super_peer.id);
  effects = bench.step(NodesListed{newer});
  EXPECT_TRUE(effects.link.empty());
}

/// A home that is attached to one super-peer, and may go to another.
class HomeMoves : public HomeMachineTest {
 protected:
  HomeMoves() {
    come_up();
    auto newer = nodes();
    newer.nodes.push_back({stranger.keys, Role::super_peer, "us", {}, {}, false});
    effects = bench.step(NodesListed{newer});
    EXPECT_EQ(dialled_in(effects), std::vector{stranger.id});
  }

  void tick() {
    bench.now += Millis(500);
    effects = bench.step(TimerFired{1});
  }
  std::vector<NodeId> named_by_tickets() {
    const auto issued = ask(gateway, Role::client, RenewTicket{});
    return seal::peek_ticket(unpack<directory::TicketIssued>(issued.value()).value().ticket)
        .value()
        .super_peers;
  }
};

TEST_F(HomeMoves, AttachesElsewhereBeforeItLeavesASuperPeerThatDrains) {
  peer_up(gateway, Role::client, 5, true);
  EXPECT_TRUE(ask(super_peer, Role::super_peer, relay::LeaveRelay{}).ok());
  tick();
  EXPECT_EQ(find_order<LetGo>(effects), nullptr);
  EXPECT_EQ(named_by_tickets(), std::vector{super_peer.id});
  peer_up(stranger, Role::super_peer, 6, false);
  answer(relay::AttachHome::kind, Accepted{});
  EXPECT_EQ(named_by_tickets(), std::vector{stranger.id});
  tick();
  tick();
  EXPECT_EQ(find_order<LetGo>(effects), nullptr) << "its clients get 2 s to move";
  tick();
  ASSERT_NE(find_order<LetGo>(effects), nullptr);
  EXPECT_EQ(find_order<LetGo>(effects)->node, super_peer.id);
}

TEST_F(HomeMachineTest, MeetsAnotherSuperPeerWithoutAttachingThere) {
  come_up();
  auto newer = nodes();
  for (const auto& each : {stranger, owner}) {
    newer.nodes.push_back({each.keys, Role::super_peer, "us", {}, {}, false});
  }
  const auto standby = dialled_in(bench.step(NodesListed{newer}));
  ASSERT_EQ(standby.size(), 1U);
  bench.now += Millis(500);
  const auto& other = standby[0] == owner.id ? stranger : owner;
  EXPECT_EQ(dialled_in(bench.step(TimerFired{1})), std::vector{other.id});
  peer_up(other, Role::super_peer, 7, false);
  EXPECT_TRUE(effects.asks.empty());
  ASSERT_NE(find_order<LetGo>(effects), nullptr);
  EXPECT_EQ(find_order<LetGo>(effects)->node, other.id);
}

TEST_F(HomeMoves, AsksAFullSuperPeerSeldom) {
  peer_up(stranger, Role::super_peer, 6, false);
  int asked = 0;
  for (int each = 0; each < 60; ++each) {
    for (const auto& ask : std::vector(effects.asks)) {
      if (header_of(ask.envelope).value().kind == relay::AttachHome::kind) {
        ++asked;
        effects = bench.step(Answered{ask.token, Error{ErrorCode::limit_reached, {}}});
      }
    }
    tick();
  }
  EXPECT_LE(asked, 4) << "in half a minute";
}

TEST_F(HomeMachineTest, AsksForACertificateAnewWhereItsOwnIsRefused) {
  come_up();
  peer_up(super_peer, Role::super_peer, 3, false);
  ASSERT_EQ(effects.asks.size(), 1U);
  effects = bench.step(Answered{effects.asks[0].token,
                                Error{ErrorCode::certificate_invalid, "its issuer is struck"}});
  for (int tick = 0; tick < 4; ++tick) {
    bench.now += Millis(500);
    effects = bench.step(TimerFired{1});
    if (tick < 3) {  // it tries again, and what is refused again changes nothing
      ASSERT_EQ(effects.asks.size(), 1U);
      (void)bench.step(
          Answered{effects.asks[0].token, Error{ErrorCode::certificate_invalid, "still"}});
    }
  }
  effects_of(directory::RegisterHome::kind);
}

TEST_F(HomeMachineTest, AttachesOnlyWithACertificate) {
  peer_up(super_peer, Role::super_peer, 2, false);
  EXPECT_TRUE(effects.asks.empty());
  peer_up(directory_node, Role::directory, 1, false);
  answer(directory::RegisterHome::kind, directory::HomeRegistered{account, {1, 2, 3}});
  ASSERT_EQ(effects.asks.size(), 1U);
  EXPECT_EQ(header_of(effects.asks[0].envelope).value().kind, relay::AttachHome::kind);
}

TEST_F(HomeMachineTest, AttachesAgainWhenTheSuperPeerComesBack) {
  come_up();
  (void)bench.step(PeerDown{super_peer.id, 2});
  peer_up(super_peer, Role::super_peer, 3, false);
  ASSERT_EQ(effects.asks.size(), 1U);
  EXPECT_EQ(effects.asks[0].to, super_peer.id);
}

}  // namespace
}  // namespace hearth::home
