// A home that nobody uses leaves its directories, and asks them again before it lets anybody in.

#include "messages/home/library_question.hpp"
#include "tests/actors/home/home_guests_fixture.hpp"

namespace hearth::home::guests {
namespace {

using namespace std::chrono_literals;

class HomeDormancy : public HomeGuests {
 public:
  void doze() {
    for (int i = 0; i < 5 && !idle.is_dormant; ++i) {
      bench.now += 31s;
      take(bench.step(TimerFired{1}));
      answer_all();
    }
    ASSERT_TRUE(idle.is_dormant);
    take(bench.step(PeerDown{directory_node.id, session}));
    ends.clear();
  }
  void reach_directory() {
    peer_up(directory_node, Role::directory, session += 100);
    answer_all();
  }
  void knock(const seal::Identity& who) {
    late_replies.clear();
    const auto offer = pack({}, relay::OfferTunnel{7, who.id});
    take(bench.step(
        Delivered{ReplyTo{super_peer.id, 2, 1}, super_peer.id, Role::super_peer, 2, offer}));
  }
  /// Who knocks waits for the directory, and is then judged.
  bool is_let_in(const seal::Identity& who) {
    knock(who);
    EXPECT_TRUE(late_replies.empty());
    EXPECT_EQ(idle, Idle{});
    reach_directory();
    return late_replies.at(0).answer.ok();
  }

  std::uint64_t session = 1;
};

TEST_F(HomeDormancy, LetsAKnownDeviceInOnceADirectoryHasAnswered) {
  doze();
  EXPECT_TRUE(is_let_in(owner));
}

TEST_F(HomeDormancy, RefusesAGuestWhoseDeviceWasRevokedMeanwhile) {
  grant({});
  doze();
  friends.revoke(guest_phone, guest);
  EXPECT_FALSE(is_let_in(guest_phone));
  EXPECT_EQ(tunnel(guest), ErrorCode::none);
}

TEST_F(HomeDormancy, RefusesAGuestWhoseShareWasRevokedMeanwhile) {
  const auto share = grant({});
  doze();
  book.add(directory::ShareRevoked{share}, owner);
  EXPECT_FALSE(is_let_in(guest));
}

TEST_F(HomeDormancy, LetsInAtTheFirstTryAGuestWhoWasInvitedMeanwhile) {
  doze();
  book.add(directory::ShareGranted{friends.account(), attic.id, {}, 0}, owner);
  EXPECT_TRUE(is_let_in(guest));
}

TEST_F(HomeDormancy, ServesByItsGraceWhenNoDirectoryAnswersInTime) {
  doze();
  knock(owner);
  pass(2s);
  EXPECT_TRUE(late_replies.empty());
  pass(1s);
  EXPECT_TRUE(late_replies.at(0).answer.ok());
  pass(2min);
  EXPECT_EQ(idle, (Idle{true, false})) << "it goes on calling directories, and spares super-peers";
}

TEST_F(HomeDormancy, HoldsAQuestionAboutGrantsButNotTheOwnersBrowsing) {
  doze();
  EXPECT_EQ(bench.step(HomeExternal{LocalQuestion{1, BrowseItems{}}}).commands.size(), 1U);
  auto effects = bench.step(HomeExternal{LocalQuestion{2, AccessQuestion{}}});
  EXPECT_TRUE(effects.commands.empty());
  take(std::move(effects));
  EXPECT_FALSE(idle.is_dormant);
}

TEST_F(HomeDormancy, RefreshesWithinAnHourAndStaysUnused) {
  doze();
  pass(40min);
  EXPECT_TRUE(idle.is_dormant);
  pass(20min);
  EXPECT_EQ(idle, (Idle{true, false}));
  reach_directory();
  EXPECT_TRUE(idle.is_dormant);
}

TEST_F(HomeDormancy, FollowsAnAnnouncedChangeUntilItMustHaveBeenCommitted) {
  grant({});
  doze();
  take(bench.step(AccountChanging{}));
  reach_directory();
  EXPECT_FALSE(idle.is_dormant);
  friends.revoke(guest_phone, guest);
  doze();
  knock(guest_phone);
  pass(3s);
  EXPECT_FALSE(late_replies.at(0).answer.ok()) << "although no directory answers now";
}

TEST_F(HomeDormancy, WakesWhenItIsAttachedNowhere) {
  doze();
  take(bench.step(PeerDown{super_peer.id, 2}));
  pass(1s);
  EXPECT_FALSE(idle.is_dormant);
}

/// The list grows to seven super-peers, and the dormant home then loses its own.
class HomeDormancyInALargeService : public HomeDormancy {
 public:
  void SetUp() override {
    HomeDormancy::SetUp();
    doze();
    auto list = service_nodes();
    for (std::uint8_t i = 100; i < 106; ++i) {
      list.nodes.push_back({identity_of(i).keys, Role::super_peer, "eu", {}, {}, false});
    }
    take(bench.step(NodesListed{list}));
    take(bench.step(PeerDown{super_peer.id, 2}));
    pass(1s);
  }
};

TEST_F(HomeDormancyInALargeService, RefreshesAtItsOwnTimeWithinTenMinutes) {
  EXPECT_TRUE(idle.is_dormant);
  pass(10min);
  EXPECT_FALSE(idle.is_dormant);
}

TEST_F(HomeDormancyInALargeService, StillAsksBeforeItLetsAnybodyIn) {
  peer_up(super_peer, Role::super_peer, 2);
  answer_all();
  ASSERT_TRUE(idle.is_dormant);
  knock(owner);
  EXPECT_TRUE(late_replies.empty());
  EXPECT_FALSE(idle.is_dormant);
}

TEST_F(HomeDormancyInALargeService, RefreshesAtOnceAfterALongSuspend) {
  clock.time += 2h;
  pass(1s);
  EXPECT_FALSE(idle.is_dormant);
}

TEST_F(HomeDormancy, StaysAwakeForASessionAndEndsStreamsThatHaveNone) {
  peer_up(owner, Role::client, 20, true);
  pass(10min);
  take(bench.step(PeerDown{owner.id, 20}));
  pass(50s);
  EXPECT_EQ(idle, Idle{});
  EXPECT_TRUE(ends.empty());
  pass(11s);
  EXPECT_TRUE(idle.is_dormant);
  EXPECT_FALSE(ends.empty());
}

}  // namespace
}  // namespace hearth::home::guests
