// A client session as the service, the home and the user interface see it.

#include "messages/home/library_question.hpp"
#include "messages/home/sealed_request.hpp"
#include "messages/relay/relay_messages.hpp"
#include "tests/support/client_bench.hpp"

namespace hearth::client {
namespace {

using namespace testing;

using ClientMachineTest = ClientBench;

TEST_F(ClientMachineTest, OpensASessionThroughATunnelOfTheFirstSuperPeer) {
  find_home();
  peer_up(relay_a, Role::super_peer, 2, false);
  answer(relay::OpenTunnel::kind, Accepted{});
  const auto tunnel = last_order<AttachTunnel>();
  ASSERT_TRUE(tunnel);
  EXPECT_EQ(tunnel->via, relay_a.id);
  EXPECT_EQ(tunnel->via_session, 2U);
  EXPECT_EQ(tunnel->peer, attic.id);
  EXPECT_EQ(tunnel->peer_keys, attic.keys);
  EXPECT_TRUE(tunnel->initiator);
}

TEST_F(ClientMachineTest, TurnsToTheOtherSuperPeerWhenOneRefuses) {
  find_home();
  peer_up(relay_a, Role::super_peer, 2, false);
  peer_up(relay_b, Role::super_peer, 3, false);
  refuse(relay::OpenTunnel::kind, ErrorCode::home_offline);
  tick(1s);
  answer(directory::RequestTicket::kind, directory::TicketIssued{ticket()});
  const auto second = asked(relay::OpenTunnel::kind);
  ASSERT_TRUE(second);
  EXPECT_EQ(second->to, relay_b.id);
}

TEST_F(ClientMachineTest, ASuperPeerWithAWrongClockDoesNotLengthenThePauses) {
  find_home();
  peer_up(relay_a, Role::super_peer, 2, false);
  for (int attempt = 0; attempt < 5; ++attempt) {
    refuse(relay::OpenTunnel::kind, ErrorCode::clock_wrong);
    tick(500ms);
    const auto wanted = asked(directory::RequestTicket::kind);
    ASSERT_TRUE(wanted) << attempt;
    take(bench.step(Answered{wanted->token, pack({}, directory::TicketIssued{ticket()})}));
  }
}

TEST_F(ClientMachineTest, TunnelsToSeveralHomesHaveNumbersOfTheirOwn) {
  take(bench.start());
  peer_up(directory_node, Role::directory, 1, false);
  book.enrol(cellar, directory::DeviceKind::home, owner);
  list({{attic.keys, {relay_a.id}}, {cellar.keys, {relay_a.id}}});
  peer_up(relay_a, Role::super_peer, 2, false);
  tick();
  for (int i = 0; i < 2; ++i) {
    const auto wanted = asked(directory::RequestTicket::kind);
    ASSERT_TRUE(wanted);
    const auto home = unpack<directory::RequestTicket>(wanted->envelope).value().home;
    take(bench.step(Answered{wanted->token, pack({}, directory::TicketIssued{ticket(home)})}));
  }
  const auto first = asked(relay::OpenTunnel::kind);
  const auto second = asked(relay::OpenTunnel::kind);
  ASSERT_TRUE(first && second);
  EXPECT_LT(unpack<relay::OpenTunnel>(first->envelope).value().tunnel,
            unpack<relay::OpenTunnel>(second->envelope).value().tunnel);
}

TEST_F(ClientMachineTest, AFailedTunnelIsGivenUpAtOnce) {
  find_home();
  peer_up(relay_a, Role::super_peer, 2, false);
  peer_up(relay_b, Role::super_peer, 3, false);
  answer(relay::OpenTunnel::kind, Accepted{});
  take(bench.step(PeerDown{attic.id, 9}));
  tick();
  const auto second = asked(relay::OpenTunnel::kind);
  ASSERT_TRUE(second);
  EXPECT_EQ(second->to, relay_b.id);
}

TEST_F(ClientMachineTest, TheAnswerToATunnelThatIsNoLongerAwaitedHarmsNoSession) {
  find_home();
  peer_up(relay_a, Role::super_peer, 2, false);
  const auto late = asked(relay::OpenTunnel::kind);
  ASSERT_TRUE(late);
  peer_up(attic, Role::home, 4, true);
  take(bench.step(Answered{late->token, pack({}, Accepted{})}));
  ask_ui(1, PlanStream{attic.id, {}, 0});
  EXPECT_NE(answer_to(1), nullptr);
}

TEST_F(ClientMachineTest, AQuestionWaitsForTheSession) {
  find_home();
  ask_ui(1, AskHome{attic.id, home::BrowseItems{{}, {}, 10}});
  EXPECT_EQ(answer_to(1), nullptr);
  peer_up(relay_a, Role::super_peer, 2, false);
  answer(relay::OpenTunnel::kind, Accepted{});
  peer_up(attic, Role::home, 4, true);
  answer(home::BrowseItems::kind, home::ItemsPage{});
  ASSERT_NE(answer_to(1), nullptr);
  EXPECT_TRUE(answer_to(1)->ok());
}

TEST_F(ClientMachineTest, AHomeBelowTheFloorIsAskedNothing) {
  open_session();
  for (const auto& [first, features] : {std::pair{1U, hearth::testing::features_of_0_7},
                                        std::pair{5U, hearth::testing::features_of_home(9)}}) {
    peer_up(attic, Role::home, 4 + first, true, features);
    asks.clear();
    ask_ui(first, AskHome{attic.id, home::BrowseItems{{}, {}, 10}});
    ask_ui(first + 1, PlanStream{attic.id, {}});
    ask_ui(first + 2, AskObject{attic.id, {}});
    ask_ui(first + 3, AskAddresses{attic.id});
    EXPECT_FALSE(asked(home::BrowseItems::kind));
    for (auto id = first; id < first + 4; ++id) {
      ASSERT_NE(answer_to(id), nullptr);
      EXPECT_EQ(answer_to(id)->error().code, ErrorCode::home_outdated) << id;
    }
  }
  peer_up(attic, Role::home, 10, true, hearth::testing::features_of_home(10));
  ask_ui(9, AskHome{attic.id, home::BrowseItems{{}, {}, 10}});
  EXPECT_TRUE(asked(home::BrowseItems::kind));
}

TEST_F(ClientMachineTest, AChangeThatWouldLoseAFieldOnTheWayIsNotSent) {
  open_session();
  ask_ui(1, AskHome{attic.id, home::PersonalChange{.spares_links = true}});
  EXPECT_FALSE(asked(home::personal_change_kind));
  ASSERT_NE(answer_to(1), nullptr);
  EXPECT_FALSE(answer_to(1)->ok());
}

TEST_F(ClientMachineTest, AQuestionThatABreakCutOffIsAskedAgain) {
  open_session();
  ask_ui(1, AskHome{attic.id, home::BrowseItems{{}, {}, 10}});
  refuse(home::BrowseItems::kind, ErrorCode::unreachable);
  tick();
  answer(home::BrowseItems::kind, home::ItemsPage{});
  ASSERT_NE(answer_to(1), nullptr);
  EXPECT_TRUE(answer_to(1)->ok());
}

// A link that is full refuses at once: whoever asks again at once then does nothing else any more.
TEST_F(ClientMachineTest, WaitsForATickBeforeItAsksAFullLinkAgain) {
  open_session();
  ask_ui(1, AskHome{attic.id, home::BrowseItems{{}, {}, 10}});
  refuse(home::BrowseItems::kind, ErrorCode::overloaded);
  EXPECT_FALSE(asked(home::BrowseItems::kind));
  tick();
  EXPECT_TRUE(asked(home::BrowseItems::kind));
}

TEST_F(ClientMachineTest, WaitsBeforeItAsksForTheNextTicketAgain) {
  open_session();
  tick(limits::ticket_renewal);
  refuse(home::RenewTicket::kind, ErrorCode::overloaded);
  EXPECT_FALSE(asked(home::RenewTicket::kind));
  tick(1s);
  EXPECT_TRUE(asked(home::RenewTicket::kind));
}

TEST_F(ClientMachineTest, WithoutADirectoryTriesTheTicketItHasForAsLongAsItLasts) {
  find_home();
  peer_up(relay_a, Role::super_peer, 2, false);
  take(bench.step(PeerDown{directory_node.id, 1}));
  for (int i = 0; i < 3; ++i) {
    refuse(relay::OpenTunnel::kind, ErrorCode::home_offline);
    tick(2s);
  }
  EXPECT_TRUE(asked(relay::OpenTunnel::kind));
  tick(limits::ticket_life);
  tick(2s);
  EXPECT_FALSE(asked(relay::OpenTunnel::kind));
}

TEST_F(ClientMachineTest, FindsHomesThroughAnotherDirectoryWhereOneIsCutOff) {
  const auto far = identity_of(9);
  auto newer = nodes();
  newer.nodes.push_back({far.keys, Role::directory, "us", {{"127.0.0.1", 9}}, {}, true});
  take(bench.start());
  take(bench.step(NodesListed{newer}));
  peer_up(directory_node, Role::directory, 1, false);
  peer_up(far, Role::directory, 2, false);
  refuse(directory::ListHomes::kind, ErrorCode::no_quorum);
  const auto again = asked(directory::ListHomes::kind);
  ASSERT_TRUE(again);
  EXPECT_EQ(again->to, far.id);
  take(bench.step(
      Answered{again->token, pack({}, directory::HomesListed{{}, book.events().size()})}));
  EXPECT_TRUE(asked(directory::FetchChain::kind)) << "it goes on as if the first had answered";
}

TEST_F(ClientMachineTest, TriesTheTicketItHasWhenADirectoryGivesNoOther) {
  open_session();
  take(bench.step(PeerDown{attic.id, 4}));
  take(bench.step(PeerDown{relay_a.id, 2}));
  take(bench.step(PeerDown{relay_b.id, 3}));
  tick(1s);
  refuse(directory::RequestTicket::kind, ErrorCode::unreachable);
  peer_up(relay_a, Role::super_peer, 5, false);
  tick(3s);
  const auto opened = asked(relay::OpenTunnel::kind);
  ASSERT_TRUE(opened);
  EXPECT_EQ(opened->to, relay_a.id);

  take(bench.step(Answered{opened->token, Error{ErrorCode::not_allowed, {}}}));
  tick(3s);
  EXPECT_TRUE(asked(directory::RequestTicket::kind)) << "refused, it is no longer tried";
}

TEST_F(ClientMachineTest, ARefusalIsToldAtOnce) {
  open_session();
  ask_ui(1, AskHome{attic.id, home::ShowItem{}});
  refuse(home::ShowItem::kind, ErrorCode::item_gone);
  ASSERT_NE(answer_to(1), nullptr);
  EXPECT_EQ(answer_to(1)->error().code, ErrorCode::item_gone);
}

TEST_F(ClientMachineTest, AQuestionEndsInTime) {
  find_home();
  ask_ui(1, AskHome{attic.id, home::BrowseItems{{}, {}, 10}});
  tick(10s);
  ASSERT_NE(answer_to(1), nullptr);
  EXPECT_EQ(answer_to(1)->error().code, ErrorCode::home_offline);
}

TEST_F(ClientMachineTest, AQuestionSaysThatTheHomesAccountHasUsedUpItsQuota) {
  find_home();
  peer_up(relay_a, Role::super_peer, 2, false);
  ask_ui(1, AskHome{attic.id, home::BrowseItems{{}, {}, 10}});
  refuse(relay::OpenTunnel::kind, ErrorCode::quota_exceeded);
  tick(10s);
  ASSERT_NE(answer_to(1), nullptr);
  EXPECT_EQ(answer_to(1)->error().code, ErrorCode::quota_exceeded);
}

TEST_F(ClientMachineTest, AQuestionThatFindsNoRoomSaysSoInTheEnd) {
  open_session();
  ask_ui(1, AskHome{attic.id, home::BrowseItems{{}, {}, 10}});
  refuse(home::BrowseItems::kind, ErrorCode::overloaded);
  tick(10s);
  ASSERT_NE(answer_to(1), nullptr);
  EXPECT_EQ(answer_to(1)->error().code, ErrorCode::overloaded) << "the home was there all the time";
}

TEST_F(ClientMachineTest, AHomeThatIsThereAndSilentIsNotOffline) {
  open_session();
  ask_ui(1, AskHome{attic.id, home::BrowseItems{{}, {}, 10}});
  tick(10s);
  ASSERT_NE(answer_to(1), nullptr);
  EXPECT_EQ(answer_to(1)->error().code, ErrorCode::timed_out);
}

TEST_F(ClientMachineTest, AHomeOfAnotherAccountIsUnknown) {
  find_home();
  ask_ui(1, AskHome{identity_of(9).id, home::ShowItem{}});
  ASSERT_NE(answer_to(1), nullptr);
  EXPECT_EQ(answer_to(1)->error().code, ErrorCode::home_unknown);
}

TEST_F(ClientMachineTest, TooManyQuestionsAreRefused) {
  find_home();
  for (std::uint64_t id = 1; id <= ClientMachine::questions_max; ++id) {
    ask_ui(id, AskHome{attic.id, home::ShowItem{}});
  }
  ask_ui(5000, AskHome{attic.id, home::ShowItem{}});
  ASSERT_NE(answer_to(5000), nullptr);
  EXPECT_EQ(answer_to(5000)->error().code, ErrorCode::overloaded);
}

TEST_F(ClientMachineTest, EveryPlanIsAStreamOfItsOwn) {
  open_session();
  ask_ui(1, PlanStream{attic.id, {}, 0});
  ask_ui(2, PlanStream{attic.id, {}, 1});
  ASSERT_NE(answer_to(2), nullptr);
  const auto& first = std::get<StreamPlan>(answer_to(1)->value());
  const auto& second = std::get<StreamPlan>(answer_to(2)->value());
  EXPECT_EQ(first.context.number, 1U);
  EXPECT_EQ(second.context.number, 2U);
  EXPECT_EQ(first.data.at(0).port, 3U) << "the super-peer of the tunnel first";
  EXPECT_EQ(second.data.at(0).port, 4U) << "a second attempt turns to the other one";
  EXPECT_TRUE(home::open_request(first.context, first.sealed_request).ok());
}

TEST_F(ClientMachineTest, AsksTheHomeForOtherSuperPeersWhereNoneOfThoseKnownTakesAStream) {
  open_session();
  ask_ui(1, PlanStream{attic.id, {}, 1});
  EXPECT_FALSE(asked(home::RenewTicket::kind));
  ask_ui(2, PlanStream{attic.id, {}, 2});
  tick(0ms);
  EXPECT_TRUE(asked(home::RenewTicket::kind));
}

TEST_F(ClientMachineTest, BeginsNothingNewAtASuperPeerThatDrains) {
  open_session();
  const auto plan_port = [this](std::uint64_t id) {
    ask_ui(id, PlanStream{attic.id, {}, 0});
    const auto* answer = answer_to(id);
    return answer != nullptr && *answer ? std::get<StreamPlan>(answer->value()).data[0].port : 0;
  };
  EXPECT_EQ(plan_port(1), 3) << "by way of relay_a, as the session";
  const auto leave = pack({}, relay::LeaveRelay{});
  take(bench.step(Delivered{{}, relay_a.id, Role::super_peer, 2, leave}));
  EXPECT_EQ(plan_port(2), 4);
  take(bench.step(Delivered{{}, relay_b.id, Role::super_peer, 3, leave}));
  EXPECT_EQ(plan_port(3), 4) << "no other is left, and the tunnel is moving there";
}

TEST_F(ClientMachineTest, BringsTheNextTicketOfTheHomeInTime) {
  open_session();
  EXPECT_FALSE(asked(home::RenewTicket::kind));
  tick(limits::ticket_renewal);
  asks.clear();
  tick(0ms);
  tick(limits::ticket_renewal);
  // The first renewal is under way and is not asked twice.
  EXPECT_FALSE(asked(home::RenewTicket::kind));
}

TEST_F(ClientMachineTest, PresentsANewTicketToEverySuperPeerOfIt) {
  open_session();
  asks.clear();
  tick(limits::ticket_renewal);
  answer(home::RenewTicket::kind, directory::TicketIssued{ticket()});
  const auto first = asked(relay::PresentTicket::kind);
  const auto second = asked(relay::PresentTicket::kind);
  ASSERT_TRUE(first && second);
  EXPECT_NE(first->to, second->to);
}

TEST_F(ClientMachineTest, DialsTheSuperPeersOfATicketOnce) {
  open_session();
  EXPECT_EQ(std::count_if(orders.begin(), orders.end(),
                          [](const auto& order) { return std::holds_alternative<Dial>(order); }),
            3)
      << "the directory and two super-peers";
  orders.clear();
  tick();
  tick();
  EXPECT_TRUE(orders.empty());
}

TEST_F(ClientMachineTest, LetsASuperPeerGoThatNoTicketNamesAndNoTunnelUses) {
  open_session();  // through relay_a
  const auto let_go = [this](const seal::Identity& who) {
    return std::any_of(orders.begin(), orders.end(), [&](const auto& order) {
      const auto* gone = std::get_if<LetGo>(&order);
      return gone != nullptr && gone->node == who.id;
    });
  };
  tick(limits::ticket_renewal);
  answer(home::RenewTicket::kind, directory::TicketIssued{ticket(attic.id, {relay_c.id})});
  EXPECT_TRUE(let_go(relay_b));
  EXPECT_FALSE(let_go(relay_a)) << "the tunnel goes through it";
  take(bench.step(PeerDown{attic.id, 4}));
  EXPECT_TRUE(let_go(relay_a));
}

TEST_F(ClientMachineTest, WakesSeldomWhileNobodyAsks) {
  open_session();
  const auto end = bench.now + 120s;
  int woken = 0;
  int polls = 0;
  while (!timers.empty() && *timers.begin() < end) {
    bench.now = *timers.begin();
    timers.erase(timers.begin());
    take(bench.step(TimerFired{1}));
    ++woken;
    if (const auto ask = asked(directory::ListHomes::kind)) {
      ++polls;
      take(bench.step(
          Answered{ask->token,
                   pack({}, directory::HomesListed{{{attic.keys, {relay_a.id, relay_b.id}}}, 3})}));
    }
  }
  EXPECT_GE(polls, 1) << "every 30 s, and every 5 min once it is idle";
  EXPECT_LE(polls, 2);
  EXPECT_LE(woken, 15);
}

class ClientAtRestTest : public ClientMachineTest {
 protected:
  ClientAtRestTest() {
    open_session();
    tick(31s);
  }
  void list_again() { list({{attic.keys, {relay_a.id, relay_b.id}}}); }
};

TEST_F(ClientAtRestTest, KeepsItsSessionAndNoTicket) {
  list_again();
  tick(20s);
  EXPECT_FALSE(asked(home::RenewTicket::kind));
  ASSERT_TRUE(last_order<LetGo>());
  EXPECT_EQ(last_order<LetGo>()->node, relay_b.id) << "the tunnel goes through the other";
  ask_ui(1, PlanStream{attic.id, {}, 0});
  EXPECT_EQ(answer_to(1), nullptr) << "its ticket is over";
  answer(home::RenewTicket::kind, directory::TicketIssued{ticket()});
  ASSERT_NE(answer_to(1), nullptr);
  EXPECT_TRUE(answer_to(1)->ok());
  EXPECT_EQ(last_order<Dial>()->node, relay_b.id);
}

TEST_F(ClientAtRestTest, SaysSoToTheLinkUntilItIsUsed) {
  ASSERT_TRUE(last_order<Rest>());
  EXPECT_TRUE(last_order<Rest>()->is_at_rest);
  ask_ui(1, ShowHomes{});
  EXPECT_FALSE(last_order<Rest>()->is_at_rest);
}

TEST_F(ClientAtRestTest, LooksForDirectoriesThatDoNotAnswer) {
  refuse(directory::ListHomes::kind, ErrorCode::timed_out);
  ASSERT_TRUE(last_order<Rest>());
  EXPECT_FALSE(last_order<Rest>()->is_at_rest);
}

TEST_F(ClientAtRestTest, HasATicketOfTheHomeWhereNoDirectoryWouldGiveOne) {
  EXPECT_FALSE(asked(home::RenewTicket::kind));
  refuse(directory::ListHomes::kind, ErrorCode::no_quorum);
  EXPECT_TRUE(asked(home::RenewTicket::kind));
}

TEST_F(ClientAtRestTest, HasATicketOfTheHomeWhenItsDirectoriesAreGone) {
  list_again();
  EXPECT_FALSE(asked(home::RenewTicket::kind));
  take(bench.step(PeerDown{directory_node.id, 1}));
  EXPECT_TRUE(asked(home::RenewTicket::kind));
}

TEST_F(ClientMachineTest, AStreamKeepsItsTicketWhileNobodyAsks) {
  open_session();
  ask_ui(1, PlanStream{attic.id, {}, 0});
  tick(31s);
  EXPECT_TRUE(asked(home::RenewTicket::kind));
  EXPECT_FALSE(last_order<Rest>()) << "it has to hear at once when its way is lost";
}

// Each step that set another timer beside one that is due would go on for ever with it.
TEST_F(ClientMachineTest, ABusyClientKeepsFewTimers) {
  open_session();
  for (std::uint64_t id = 1; id <= 100; ++id) {
    ask_ui(id, AskHome{attic.id, home::BrowseItems{{}, {}, 10}});
    refuse(home::BrowseItems::kind, ErrorCode::overloaded);
    bench.now += 7ms;
    while (!timers.empty() && *timers.begin() <= bench.now) {
      timers.erase(timers.begin());
      take(bench.step(TimerFired{1}));
    }
  }
  EXPECT_LE(timers.size(), 4U);
}

TEST_F(ClientMachineTest, ShowsAHomeThatIsNowhereAsOfflineAtOnce) {
  take(bench.start());
  peer_up(directory_node, Role::directory, 1, false);
  ask_ui(1, ShowHomes{});
  list({{attic.keys, {}}});
  ASSERT_NE(answer_to(1), nullptr);
  const auto& view = std::get<HomesView>(answer_to(1)->value());
  ASSERT_EQ(view.homes.size(), 1U);
  EXPECT_FALSE(view.homes[0].online);
}

TEST_F(ClientMachineTest, RemembersTheNameOfAHomeOverARestart) {
  book.add(directory::DeviceRenamed{attic.id, "Attic"}, owner);
  open_session();
  ask_ui(1, ShowHomes{});
  answer(home::DescribeHome::kind, home::HomeDescribed{"Attic", {}, 0, {}});
  ASSERT_NE(answer_to(1), nullptr);
  EXPECT_TRUE(std::get<HomesView>(answer_to(1)->value()).homes.at(0).online);

  test::MachineBench<ClientMachine> second(disk, ClientMachine::Config{self.id, "eu", nodes()});
  (void)second.start();
  (void)second.step(UiQuestion{2, ShowHomes{}});
  second.now += 10s;
  const auto effects = second.step(TimerFired{1});
  ASSERT_EQ(effects.commands.size(), 1U);
  EXPECT_EQ(std::get<HomesView>(effects.commands[0].answer.value()).homes.at(0).name, "Attic");
}

TEST_F(ClientMachineTest, ForgetsAHomeThatTheAccountNoLongerHas) {
  open_session();
  tick(HomesSchedule::period_in_use);
  book.revoke(attic, owner);
  list({});
  ask_ui(1, AskHome{attic.id, home::ShowItem{}});
  ASSERT_NE(answer_to(1), nullptr);
  EXPECT_EQ(answer_to(1)->error().code, ErrorCode::home_unknown);
}

}  // namespace
}  // namespace hearth::client
