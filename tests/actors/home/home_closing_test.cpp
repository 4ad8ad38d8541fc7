// A home whose account is deleted.

#include "messages/envelope/codec.hpp"
#include "messages/relay/relay_messages.hpp"
#include "tests/support/home_bench.hpp"

#include <algorithm>
#include <set>

namespace hearth::home {
namespace {

using namespace hearth::home_testing;
using namespace std::chrono_literals;

class HomeClosing : public HomeMachineTest {
 protected:
  HomeClosing() {
    come_up();
    peer_up(gateway, Role::client, 5, true);
    pass(16s);
    tell(book.close(owner).page(3));
  }

  void pass(Millis time) {
    bench.now += time;
    effects = bench.step(TimerFired{1});
  }
  bool asks_for(MessageKind kind) const {
    return std::any_of(effects.asks.begin(), effects.asks.end(), [kind](const auto& ask) {
      return header_of(ask.envelope).value().kind == kind;
    });
  }
};

TEST_F(HomeClosing, EndsTheSessionsAndStreamsOfAll) {
  std::set<NodeId> ended;
  std::size_t alarms = 0;
  for (const auto& command : effects.commands) {
    if (const auto* end = std::get_if<EndStreams>(&command)) {
      ended.insert(end->client);
    } else if (!std::holds_alternative<link::ParkingWish>(command)) {
      EXPECT_EQ(std::get<RaiseAlarm>(command).why.code, ErrorCode::account_closed);
      ++alarms;
    }
  }
  EXPECT_EQ(ended, (std::set<NodeId>{self.id, gateway.id, owner.id}));
  EXPECT_EQ(alarms, 1U);
  ASSERT_NE(find_order<DropPeer>(effects), nullptr);
  EXPECT_EQ(find_order<DropPeer>(effects)->node, gateway.id);
  EXPECT_FALSE(ask(gateway, Role::client, DescribeHome{}));
  EXPECT_FALSE(ask(super_peer, Role::super_peer, relay::OfferTunnel{7, gateway.id}));
}

TEST_F(HomeClosing, LeavesItsSuperPeersAndAsksForNoCertificate) {
  pass(500ms);
  ASSERT_NE(find_order<LetGo>(effects), nullptr);
  EXPECT_EQ(find_order<LetGo>(effects)->node, super_peer.id);
  pass(24h * 11);
  EXPECT_TRUE(asks_for(directory::FetchChain::kind)) << "a directory may have to be told";
  EXPECT_FALSE(asks_for(directory::RegisterHome::kind));
  EXPECT_TRUE(effects.commands.empty()) << "it has said so";
}

TEST_F(HomeMachineTest, SaysThatItsAccountWasDeletedWhoeverTells) {
  come_up();
  peer_up(owner, Role::client, 5, true);
  ASSERT_TRUE(ask(owner, Role::client, HandEvents{{book.close(owner).events().back()}}));
  const auto& commands = bench.effects.commands;
  EXPECT_TRUE(std::any_of(commands.begin(), commands.end(), [](const auto& command) {
    const auto* alarm = std::get_if<RaiseAlarm>(&command);
    return alarm != nullptr && alarm->why.code == ErrorCode::account_closed;
  }));
}

TEST_F(HomeMachineTest, ServesNobodyWhileItIsToldOfAClosingThatItCannotVerify) {
  const auto pass = [this] {
    bench.now += 16s;
    effects = bench.step(TimerFired{1});
  };
  come_up();
  peer_up(gateway, Role::client, 5, true);
  const auto open = book;
  const auto rescuer = hearth::testing::identity_of(77);
  book.recover(directory::DeviceEnrolled{{rescuer.keys, directory::DeviceKind::manager, "new"}});
  pass();
  tell(book.revoke(gateway, rescuer).close(rescuer).page(3));
  ASSERT_NE(find_order<DropPeer>(effects), nullptr);
  EXPECT_EQ(find_order<DropPeer>(effects)->node, gateway.id);
  EXPECT_FALSE(ask(super_peer, Role::super_peer, relay::OfferTunnel{7, gateway.id}));

  pass();
  tell(open.page(3));
  EXPECT_TRUE(ask(super_peer, Role::super_peer, relay::OfferTunnel{8, gateway.id}))
      << "a lie does no lasting harm";
}

TEST_F(HomeClosing, StaysSoAfterARestart) {
  test::MachineBench<HomeMachine> second(disk, config(), clock);
  EXPECT_EQ(dialled_in(second.start()), std::vector{directory_node.id});
  Header header;
  header.from = {super_peer.id, "relay"};
  header.to = {self.id, "home"};
  EXPECT_FALSE(
      second.ask(super_peer.id, Role::super_peer, pack(header, relay::OfferTunnel{7, gateway.id})));
}

TEST_F(HomeClosing, TellsADirectoryThatSaysOtherwise) {
  pass(16s);
  auto before = hearth::testing::ChainBook(owner);
  before.enrol(self, directory::DeviceKind::home, owner)
      .enrol(gateway, directory::DeviceKind::gateway, owner);
  tell(before.page());
  const auto handed = unpack<directory::AppendEvent>(effects_of(directory::AppendEvent::kind));
  ASSERT_TRUE(handed);
  EXPECT_EQ(handed.value().event, book.events().back().event);
  EXPECT_FALSE(ask(super_peer, Role::super_peer, relay::OfferTunnel{7, gateway.id}));
}

}  // namespace
}  // namespace hearth::home
