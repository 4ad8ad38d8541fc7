// The link of a home that nobody uses, and its detours.

#include "actors/link/link_machine.hpp"
#include "tests/support/link_world.hpp"

#include <gtest/gtest.h>

namespace hearth::link {
namespace {

using namespace hearth::testing;
using namespace std::chrono_literals;

class LinkIdle : public ::testing::Test {
 public:
  LinkIdle() {
    world.order(relay, Dial{directory.id()});
    world.order(house, Dial{relay.id()});
    world.run();
    world.on_bytes = [this](const LinkNode& from, const LinkNode& to, Bytes& bytes) {
      if (&from == &house || &to == &house) {
        sizes.push_back(bytes.size());
      }
    };
  }

  void tell(const LinkOrder& order) {
    world.order(house, order);
    world.run();
  }

  LinkWorld world;
  LinkNode& directory = world.add(directory_a, "directory-a");
  LinkNode& relay = world.add(super_peer, "super-peer");
  LinkNode& house = world.add(home_pc, "home");
  std::vector<std::size_t> sizes;  ///< Of what the home sent and received.
};

TEST_F(LinkIdle, AnUnusedHomeExchangesTwentyBytesEveryElevenSeconds) {
  tell(Idle{true, false});
  sizes.clear();
  world.pass(110s);
  EXPECT_EQ(sizes, std::vector<std::size_t>(20, 20));
  EXPECT_TRUE(relay.is_up(house) && house.is_up(relay));
}

TEST_F(LinkIdle, AnUnusedHomeGivesASilentSuperPeerUp) {
  tell(Idle{true, false});
  house.reads = relay.reads = false;
  relay.runs = false;
  world.pass(13'700ms);
  EXPECT_FALSE(house.is_up(relay));
}

TEST_F(LinkIdle, ASuperPeerGivesADeadUnusedHomeUpAfterThirteenSeconds) {
  tell(Idle{true, false});
  house.runs = house.reads = false;
  world.pass(12'900ms);
  EXPECT_TRUE(relay.is_up(house));
  world.pass(300ms);
  EXPECT_FALSE(relay.is_up(house));
}

TEST_F(LinkIdle, AHomeInUseAgainIsWatchedClosely) {
  tell(Idle{true, false});
  world.pass(30s);
  tell(Idle{});
  house.runs = house.reads = false;
  world.pass(5200ms);
  EXPECT_FALSE(relay.is_up(house));
}

TEST_F(LinkIdle, ADormantHomeHasNoDirectoryUnlessAnotherActorKeepsIt) {
  tell(Dial{directory.id()});
  tell(Idle{true, true});
  tell(Dial{directory.id()});
  world.pass(1min);
  EXPECT_FALSE(directory.is_up(house));
  EXPECT_TRUE(house.machine.needs_no_directory());
  tell(KeepDirectories{true});
  EXPECT_TRUE(directory.is_up(house));
  tell(KeepDirectories{false});
  EXPECT_FALSE(directory.is_up(house));
  tell(Idle{});
  EXPECT_TRUE(directory.is_up(house));
  EXPECT_FALSE(house.machine.needs_no_directory());
}

TEST_F(LinkIdle, ADirectoryWakesAHomeThroughItsSuperPeer) {
  world.order(directory, WakeHome{relay.id(), house.id()});
  world.run();
  EXPECT_EQ(house.woken, 1);
}

TEST_F(LinkIdle, NobodyElseWakesHomesBeatsOrOpensDetours) {
  for (const auto kind : {FrameKind::wake, FrameKind::detour, FrameKind::beat}) {
    RawPeer client(world, relay, phone);
    client.say({.kind = kind}, kind == FrameKind::beat ? BytesView() : house.id().view());
    EXPECT_TRUE(client.is_closed());
  }
  EXPECT_EQ(house.woken, 0);
}

TEST_F(LinkIdle, AHomeReachesADirectoryThroughItsSuperPeerAndReturnsToTheDirectWay) {
  house.blocked = {"directory-a"};
  tell(Dial{directory.id()});
  world.pass(1200ms);
  ASSERT_TRUE(house.is_up(directory));
  EXPECT_TRUE(house.up.at(directory.id()).tunnelled);
  directory.machine.bind("accounts");
  world.ask(house, 1, directory,
            envelope_to(home_pc, directory_a, "accounts", hearth::directory::FetchChain{}));
  world.run();
  EXPECT_EQ(directory.delivered.at(0).second.from, house.id());
  house.blocked.clear();
  world.pass(301s);
  EXPECT_FALSE(house.up.at(directory.id()).tunnelled);
}

TEST_F(LinkIdle, AHomeThatReachesNoDirectoryAtAllSaysSo) {
  tell(Dial{directory_b.identity.id});
  tell(Idle{true, true});
  tell(Idle{true, false});
  EXPECT_TRUE(house.machine.needs_no_directory());
  world.pass(2s);
  EXPECT_FALSE(house.machine.needs_no_directory());
  EXPECT_TRUE(house.is_up(relay));
}

TEST_F(LinkIdle, AHomeHasFewDetours) {
  RawPeer greedy(world, relay, {identity_of(40), Role::home, ""});
  for (std::uint64_t i = 0; i < 10; ++i) {
    greedy.say({.kind = FrameKind::detour, .correlation = ~i}, directory.id().view());
  }
  EXPECT_EQ(greedy.frames.size(), 6U);
  EXPECT_EQ(greedy.frames.back().first.kind, FrameKind::tunnel_closed);
}

}  // namespace
}  // namespace hearth::link
