// When a client moves its tunnel to another super-peer.

#include "messages/home/library_question.hpp"
#include "messages/relay/relay_messages.hpp"
#include "tests/support/client_bench.hpp"

#include <gtest/gtest.h>

namespace hearth::client::testing {
namespace {

class TunnelFailover : public ClientBench {
 protected:
  void connect(const seal::Identity& relay, std::uint64_t session, Millis round_trip) {
    PeerUp up;
    up.peer.node = relay.id;
    up.peer.role = Role::super_peer;
    up.peer.session = session;
    up.peer.round_trip = round_trip;
    take(bench.step(up));
  }
  void SetUp() override {
    find_home();
    connect(relay_a, 2, 17ms);
    connect(relay_b, 3, 97ms);
    answer(relay::OpenTunnel::kind, Accepted{});
    peer_up(attic, Role::home, 4, true);
    asks.clear();
  }
  /// Plays the link's part of a move, and returns where the new tunnel goes.
  NodeId complete_move(std::uint64_t old_session, std::uint64_t new_session) {
    EXPECT_EQ(last_order<DropPeer>().value_or(DropPeer{}).session, old_session);
    take(bench.step(PeerDown{attic.id, old_session}));
    tick();
    const auto opened = asked(relay::OpenTunnel::kind).value_or(Ask{});
    take(bench.step(Answered{opened.token, pack({}, Accepted{})}));
    peer_up(attic, Role::home, new_session, true);
    orders.clear();
    asks.clear();
    return opened.to;
  }
  void report(const seal::Identity& relay, bool is_silent) {
    take(bench.step(PeerHealth{relay.id, 0, {}, is_silent}));
  }
  void flee() {
    report(relay_a, true);
    answer(relay::PresentTicket::kind, Accepted{});
    ASSERT_EQ(complete_move(4, 5), relay_b.id);
  }
};

TEST_F(TunnelFailover, LeavesASilentSuperPeerOnceAnotherHasAnswered) {
  report(relay_a, true);
  EXPECT_FALSE(last_order<DropPeer>());
  answer(relay::PresentTicket::kind, Accepted{});
  EXPECT_EQ(complete_move(4, 5), relay_b.id);
}

TEST_F(TunnelFailover, OpensTheNextTunnelWithoutAPause) {
  report(relay_a, true);
  answer(relay::PresentTicket::kind, Accepted{});
  take(bench.step(PeerDown{attic.id, 4}));
  EXPECT_EQ(asked(relay::OpenTunnel::kind).value_or(Ask{}).to, relay_b.id);
}

/// The ticket has expired, and the first page meets a silent super-peer.
class RestedTunnel : public TunnelFailover {
 protected:
  void SetUp() override {
    TunnelFailover::SetUp();
    tick(60s);
    list({{attic.keys, {relay_a.id, relay_b.id}}});
    ask_ui(1, AskHome{attic.id, home::BrowseItems{{}, {}, 10}});
    ASSERT_FALSE(asked(directory::RequestTicket::kind));
    report(relay_a, true);
  }
};

TEST_F(RestedTunnel, MovesWithATicketOfADirectory) {
  answer(directory::RequestTicket::kind, directory::TicketIssued{ticket()});
  EXPECT_EQ(complete_move(4, 5), relay_b.id);
}

TEST_F(RestedTunnel, StaysWhileNoDirectoryGivesATicket) {
  refuse(directory::RequestTicket::kind, ErrorCode::no_quorum);
  EXPECT_FALSE(asked(directory::RequestTicket::kind));
  tick(1s);
  EXPECT_TRUE(asked(directory::RequestTicket::kind));
  EXPECT_FALSE(last_order<DropPeer>());
}

TEST_F(RestedTunnel, TakesTheHomesTicketIfTheSilenceEnds) {
  report(relay_a, false);
  answer(home::RenewTicket::kind, directory::TicketIssued{ticket()});
  ask_ui(2, PlanStream{attic.id, {}, 0});
  ASSERT_NE(answer_to(2), nullptr);
  EXPECT_TRUE(answer_to(2)->ok());
}

TEST_F(RestedTunnel, DoesNotShowItsHomeAsOfflineWhileItMoves) {
  ask_ui(2, ShowHomes{});
  refuse(home::DescribeHome::kind, ErrorCode::timed_out);
  answer(home::DescribeHome::kind, home::HomeDescribed{});
  ASSERT_NE(answer_to(2), nullptr);
  EXPECT_TRUE(std::get<HomesView>(answer_to(2)->value()).homes.at(0).online);
}

TEST_F(TunnelFailover, MovesWithoutABreakFromASuperPeerThatTheHomeNoLongerNames) {
  tick(25s);
  answer(home::RenewTicket::kind, directory::TicketIssued{ticket(attic.id, {relay_b.id})});
  EXPECT_EQ(asked(relay::OpenTunnel::kind).value_or(Ask{}).to, relay_b.id);
  tick(100ms);
  EXPECT_FALSE(last_order<DropPeer>());
  EXPECT_NE(last_order<LetGo>().value_or(LetGo{}).node, relay_a.id) << "it carries the old tunnel";
}

TEST_F(TunnelFailover, WaitsForANewPrimaryToConnectInsteadOfMovingToTheStandby) {
  tick(25s);
  answer(home::RenewTicket::kind,
         directory::TicketIssued{ticket(attic.id, {relay_c.id, relay_b.id})});
  EXPECT_FALSE(asked(relay::OpenTunnel::kind));
  connect(relay_c, 5, 17ms);
  EXPECT_EQ(asked(relay::OpenTunnel::kind).value_or(Ask{}).to, relay_c.id);
}

TEST_F(TunnelFailover, MovesToTheStandbyIfANewPrimaryDoesNotConnect) {
  tick(25s);
  answer(home::RenewTicket::kind,
         directory::TicketIssued{ticket(attic.id, {relay_c.id, relay_b.id})});
  tick(500ms);
  EXPECT_EQ(asked(relay::OpenTunnel::kind).value_or(Ask{}).to, relay_b.id);
}

TEST_F(TunnelFailover, SoonRenewsATicketThatLacksTheStandby) {
  tick(25s);
  answer(home::RenewTicket::kind, directory::TicketIssued{ticket(attic.id, {relay_a.id})});
  tick(2s);
  answer(home::RenewTicket::kind, directory::TicketIssued{ticket()});
  tick(2s);
  EXPECT_FALSE(asked(home::RenewTicket::kind));
}

TEST_F(TunnelFailover, DoesNotWaitForASuperPeerThatFallsSilentWhileTheTunnelOpens) {
  take(bench.step(PeerDown{attic.id, 4}));
  tick(100ms);
  const auto first = asked(relay::OpenTunnel::kind).value_or(Ask{}).to;
  ASSERT_EQ(first, relay_b.id);
  asks.clear();
  report(relay_b, true);
  tick(200ms);
  answer(directory::RequestTicket::kind, directory::TicketIssued{ticket()});
  EXPECT_EQ(asked(relay::OpenTunnel::kind).value_or(Ask{}).to, relay_a.id);
}

TEST_F(TunnelFailover, SoonAsksTheHomeWhichItPrefersAfterOpeningADistantTunnel) {
  take(bench.step(PeerDown{attic.id, 4}));
  tick(100ms);
  answer(relay::OpenTunnel::kind, Accepted{});
  peer_up(attic, Role::home, 5, true);
  tick(2s);
  EXPECT_TRUE(asked(home::RenewTicket::kind));
}

TEST_F(TunnelFailover, SoonFollowsTheHomeToANearStandInForADeadSuperPeer) {
  take(bench.step(PeerDown{attic.id, 4}));
  take(bench.step(PeerDown{relay_a.id, 2}));
  tick(100ms);
  answer(relay::OpenTunnel::kind, Accepted{});
  peer_up(attic, Role::home, 5, true);
  tick(5s);
  answer(home::RenewTicket::kind,
         directory::TicketIssued{ticket(attic.id, {relay_c.id, relay_b.id})});
  connect(relay_c, 6, 17ms);
  while (const auto presented = asked(relay::PresentTicket::kind)) {
    take(bench.step(Answered{presented->token, pack({}, Accepted{})}));
  }
  EXPECT_EQ(complete_move(5, 7), relay_c.id);
}

TEST_F(TunnelFailover, BlamesOnlyANearSuperPeerForASlowStream) {
  auto is_told = [this, question = std::uint64_t{0}](const seal::Identity& relay) mutable {
    asks.clear();
    ask_ui(++question, PlanStream{.home = attic.id, .request = {}, .blamed = relay.id});
    return std::ranges::any_of(asks, [](const Ask& ask) {
      const auto presented = unpack<relay::PresentTicket>(ask.envelope);
      return presented && presented.value().was_slow;
    });
  };
  EXPECT_FALSE(is_told(relay_b));
  EXPECT_TRUE(is_told(relay_a));
}

TEST_F(TunnelFailover, StaysIfTheSilenceEndsFirst) {
  report(relay_a, true);
  report(relay_a, false);
  answer(relay::PresentTicket::kind, Accepted{});
  EXPECT_FALSE(last_order<DropPeer>());
}

TEST_F(TunnelFailover, ReturnsToTheNearSuperPeerWhenTheHomeNamesItAgain) {
  flee();
  report(relay_a, false);
  answer(relay::PresentTicket::kind, Accepted{});
  tick(6s);
  EXPECT_FALSE(last_order<DropPeer>());
  answer(home::RenewTicket::kind, directory::TicketIssued{ticket()});
  EXPECT_EQ(complete_move(5, 6), relay_a.id);
}

TEST_F(TunnelFailover, ReturnsWithoutABreakWhenAQuestionIsAlwaysUnderWay) {
  flee();
  report(relay_a, false);
  answer(relay::PresentTicket::kind, Accepted{});
  tick(6s);
  ask_ui(1, AskHome{attic.id, home::BrowseItems{{}, {}, 10}});
  answer(home::RenewTicket::kind, directory::TicketIssued{ticket()});
  EXPECT_FALSE(asked(relay::OpenTunnel::kind));
  tick(2s);
  EXPECT_EQ(asked(relay::OpenTunnel::kind).value_or(Ask{}).to, relay_a.id);
  EXPECT_FALSE(last_order<DropPeer>());
}

TEST_F(TunnelFailover, DoesNotReturnWhileItAsksWhetherTheHomeIsOnline) {
  flee();
  report(relay_a, false);
  answer(relay::PresentTicket::kind, Accepted{});
  tick(6s);
  ask_ui(1, ShowHomes{});
  answer(home::RenewTicket::kind, directory::TicketIssued{ticket()});
  EXPECT_FALSE(last_order<DropPeer>());
}

TEST_F(TunnelFailover, AsksAgainWhetherTheHomeIsOnlineIfAMoveLosesTheQuestion) {
  ask_ui(1, ShowHomes{});
  const auto lost = asked(home::DescribeHome::kind).value_or(Ask{});
  peer_up(attic, Role::home, 5, true);
  take(bench.step(Answered{lost.token, Error{ErrorCode::outcome_unknown, ""}}));
  ASSERT_TRUE(answers.empty());
  answer(home::DescribeHome::kind, home::HomeDescribed{});
  EXPECT_TRUE(std::get<HomesView>(answers.at(0).answer.value()).homes.at(0).online);
}

TEST_F(TunnelFailover, ReturnsToASuperPeerThatWasSlowOnlyInItsHandshake) {
  flee();
  take(bench.step(PeerDown{relay_a.id, 2}));
  connect(relay_a, 6, 300ms);
  asks.clear();
  take(bench.step(PeerHealth{relay_a.id, 6, 35ms, false}));
  tick(1s);
  answer(relay::PresentTicket::kind, Accepted{});
  tick(6s);
  answer(home::RenewTicket::kind, directory::TicketIssued{ticket()});
  EXPECT_EQ(complete_move(5, 7), relay_a.id);
}

TEST_F(TunnelFailover, MovesWithoutADirectoryWhileItsTicketIsBeingRenewed) {
  tick(limits::ticket_renewal);
  asks.clear();
  report(relay_a, true);
  answer(relay::PresentTicket::kind, Accepted{});
  EXPECT_EQ(complete_move(4, 5), relay_b.id);
}

TEST_F(TunnelFailover, StreamsMoveToANewPrimaryInAnotherRegionThanTheTunnel) {
  const auto& newcomer = relay_c;
  seal::NodeList list;
  list.revision = 1;
  list.nodes = {{relay_a.keys, Role::super_peer, "us", {{"a", 1}}, {{"a", 2}}, false},
                {newcomer.keys, Role::super_peer, "eu", {{"b", 1}}, {{"b", 2}}, false}};
  take(bench.step(NodesListed{list}));
  std::uint64_t question = 0;
  const auto route_with = [&](const std::vector<NodeId>& super_peers) {
    tick(25s);
    answer(home::RenewTicket::kind, directory::TicketIssued{ticket(attic.id, super_peers)});
    connect(newcomer, 5, 17ms);
    ask_ui(++question, PlanStream{attic.id, {}});
    return std::get<StreamPlan>(answer_to(question)->value()).route.super_peer;
  };
  EXPECT_EQ(route_with({relay_a.id, newcomer.id}), relay_a.id) << "a new standby relieves nobody";
  EXPECT_EQ(route_with({newcomer.id, relay_a.id}), newcomer.id);
}

class TunnelDrain : public TunnelFailover {
 public:
  /// Drains the super-peer of the tunnel, and returns the request for the next tunnel.
  Ask drain() {
    take(bench.step(Delivered{{}, relay_a.id, Role::super_peer, 2, pack({}, relay::LeaveRelay{})}));
    return asked(relay::OpenTunnel::kind).value_or(Ask{});
  }
  bool sends_a_page_at_once() {
    ask_ui(++question, AskHome{attic.id, home::BrowseItems{{}, {}, 10}});
    return asked(home::BrowseItems::kind).has_value();
  }

  std::uint64_t question = 0;
};

TEST_F(TunnelDrain, UsesTheOldTunnelUntilTheNewOneDisplacesIt) {
  const auto opening = drain();
  EXPECT_EQ(opening.to, relay_b.id);
  EXPECT_TRUE(sends_a_page_at_once());
  take(bench.step(Answered{opening.token, pack({}, Accepted{})}));
  EXPECT_EQ(last_order<AttachTunnel>().value_or(AttachTunnel{}).via, relay_b.id);
  EXPECT_TRUE(sends_a_page_at_once());
  take(bench.step(PeerDown{attic.id, 4}));
  tick(1s);
  EXPECT_FALSE(asked(relay::OpenTunnel::kind)) << "the new tunnel is still awaited";
  peer_up(attic, Role::home, 5, true);
  EXPECT_TRUE(sends_a_page_at_once());
  EXPECT_FALSE(last_order<DropPeer>());
}

TEST_F(TunnelDrain, ReturnsWhenTheNearSuperPeerNoLongerAsksToBeLeft) {
  take(bench.step(Answered{drain().token, pack({}, Accepted{})}));
  peer_up(attic, Role::home, 5, true);
  const auto renew = [this] {
    asks.clear();
    tick(25s);
    answer(home::RenewTicket::kind, directory::TicketIssued{ticket()});
    for (const auto& ask : std::exchange(asks, {})) {
      take(bench.step(Answered{ask.token, pack({}, Accepted{})}));
    }
    ask_ui(++question, PlanStream{attic.id, {}});
  };
  for (int renewals = 0; renewals < 3; ++renewals) {
    renew();
  }
  EXPECT_FALSE(last_order<DropPeer>());
  renew();
  renew();
  EXPECT_EQ(complete_move(5, 6), relay_a.id);
}

TEST_F(TunnelDrain, KeepsTheOldTunnelIfTheNewOneIsRefused) {
  take(bench.step(Answered{drain().token, Error{ErrorCode::home_offline, {}}}));
  EXPECT_TRUE(sends_a_page_at_once());
  tick(1s);
  answer(directory::RequestTicket::kind, directory::TicketIssued{ticket()});
  EXPECT_TRUE(asked(relay::OpenTunnel::kind));
}

TEST_F(TunnelFailover, TellsAStreamThatWatchesItsSuperPeerWhenThatFallsSilent) {
  ask_ui(1, PlanStream{attic.id, {}, 0, {}, relay_a.id});
  tick(1s);
  EXPECT_EQ(answer_to(1), nullptr);
  report(relay_a, true);
  ASSERT_NE(answer_to(1), nullptr);
  EXPECT_EQ(std::get<StreamPlan>(answer_to(1)->value()).route.super_peer, relay_b.id);
}

}  // namespace
}  // namespace hearth::client::testing
