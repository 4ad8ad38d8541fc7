// Parked and direct connections in a whole simulated cluster. All checkers watch each test.

#include "actors/home/home_machine.hpp"
#include "sim/run/town.hpp"
#include "sim/world/sim_door.hpp"
#include "sim/world/sim_pool.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

namespace hearth::sim {
namespace {

using namespace std::chrono_literals;

constexpr std::uint64_t command_id = 1'000'000;

/// Two households. The first has home/1, the manager client/1 and the player client/3.
class Households : public ::testing::TestWithParam<std::uint64_t> {
 public:
  explicit Households(std::uint32_t lans) : town(options(lans)) {}

  static WorldOptions options(std::uint32_t lans) {
    WorldOptions made;
    made.seed = GetParam();
    made.topology = {.regions = {"eu"}, .super_peers_per_region = 2, .homes = 2, .clients = 3};
    made.bytes_per_file = std::uint64_t{16} << 20U;  // Half of it plays for over a minute.
    made.rocks = false;
    made.real_seal = false;
    made.lans = lans;
    return made;
  }

  void SetUp() override {
    ASSERT_TRUE(town.found(60s));
    ASSERT_TRUE(town.everybody_browses(60s));
    world.run_for(110s);  // Until nobody counts as a user any more.
  }
  void TearDown() override {
    for (const auto& found : town.record().violations()) {
      ADD_FAILURE() << found.promise << ", " << found.node << ": " << found.message;
    }
  }

  bool within(Millis patience, const std::function<bool()>& done) {
    return world.run_until(world.engine().now() + patience, done);
  }
  /// `client` plays, and will not close a parked connection by itself.
  void play_and_hold_on(SimNode& client) {
    if (&client == &guest) {
      town.join_storm(guest, home, 0.5, 0ms);
    } else {
      town.play(client, home, 0.5);
    }
    world.run_for(5s);
    client.client()->pool().hold_on();
  }
  /// Sends `wish`, and runs until the home refuses `client`.
  bool end_access(const SimNode& client, client::Wish wish) {
    ended_at = world.engine().now();
    manager.client()->send({command_id, std::move(wish)});
    return within(60s, [&] {
      return !home.machine<home::HomeMachine>()->may_come_in(client.id(), home.steady_now());
    });
  }
  /// Shares an album with the guest, and runs until the guest's idle client has heard of it.
  bool share() {
    town.share_album(home);
    for (int second = 0; second < 60 && counted("page of others") == 0; ++second) {
      guest.client()->browse(home.id());
      world.run_for(1s);
    }
    return counted("page of others") > 0;
  }
  bool end_share() {
    return end_access(guest, client::RevokeShare{town.record().shares().all().front().number});
  }

  std::size_t parked_at_super_peers(const SimNode& node) {
    std::size_t count = 0;
    for (const auto& each : world.nodes()) {
      count += each->relay() == nullptr ? 0 : count_of(node, each->relay()->idle());
    }
    return count;
  }
  /// Anybody may connect and stay for a handshake, so connections after `end_access` do not count.
  std::size_t parked_at_door(const SimNode& node) {
    auto all = home.home()->door()->idle();
    std::erase_if(all, [this](const auto& each) { return each.accepted_at > ended_at; });
    return count_of(node, all);
  }
  static std::size_t count_of(const SimNode& node, const std::vector<IdleConnection>& all) {
    return static_cast<std::size_t>(std::ranges::count(all, node.host(), &IdleConnection::from));
  }
  bool streams(bool is_direct) {
    return std::ranges::any_of(home.home()->open_streams(), [is_direct](const auto& stream) {
      return stream.super_peer.empty() == is_direct;
    });
  }
  std::uint64_t counted(const std::string& what) {
    const auto found = town.record().counters().find(what);
    return found == town.record().counters().end() ? 0 : found->second;
  }

  Town town;
  World& world = town.world();
  SimNode& home = *world.find("home/1");
  SimNode& manager = *world.find("client/1");
  SimNode& guest = *world.find("client/2");
  SimNode& player = *world.find("client/3");
  Instant ended_at = Instant::max();
};

class ParkedConnections : public Households {
 public:
  ParkedConnections() : Households(0) {}
};

class DirectConnections : public Households {
 public:
  DirectConnections() : Households(1) {}
};

TEST_P(ParkedConnections, FollowUseSoThatAnIdleHomeHasNone) {
  EXPECT_EQ(parked_at_super_peers(home), 0U);
  player.client()->browse(home.id());
  world.run_for(80s);
  EXPECT_EQ(parked_at_super_peers(home), 3U);
  EXPECT_EQ(parked_at_super_peers(*world.find("home/2")), 0U);
  world.run_for(15s);
  EXPECT_EQ(parked_at_super_peers(home), 0U);
  EXPECT_EQ(parked_at_super_peers(player), 0U);
}

TEST_P(ParkedConnections, CarryTheNextStreamAtBothEnds) {
  player.client()->browse(home.id());
  world.run_for(2s);
  town.play(player, home, 0.5);
  ASSERT_TRUE(within(1s, [this] { return counted("first byte") == 1; }));
  EXPECT_EQ(player.client()->pool().counts().hits, 1U);
  EXPECT_EQ(home.home()->pool().counts().hits, 1U);
}

TEST_P(ParkedConnections, DieWithTheRevocationOfTheirDevice) {
  play_and_hold_on(player);
  ASSERT_GT(parked_at_super_peers(player), 0U);
  ASSERT_GT(parked_at_super_peers(home), 0U);
  ASSERT_TRUE(streams(false));
  ASSERT_TRUE(end_access(player, client::RevokeDevice{player.id()}));
  world.run_for(1s);
  EXPECT_EQ(parked_at_super_peers(home), 0U);
  EXPECT_FALSE(streams(false));
  world.run_for(50s);
  EXPECT_EQ(parked_at_super_peers(player), 0U);
}

TEST_P(ParkedConnections, OfAHomeDieWithTheShareOfItsOnlyUser) {
  ASSERT_TRUE(share());
  play_and_hold_on(guest);
  ASSERT_GT(parked_at_super_peers(home), 0U);
  ASSERT_TRUE(streams(false));
  ASSERT_TRUE(end_share());
  world.run_for(1s);
  EXPECT_EQ(parked_at_super_peers(home), 0U);
  EXPECT_FALSE(streams(false));
}

TEST_P(DirectConnections, DieWithTheRevocationOfTheirDevice) {
  play_and_hold_on(player);
  ASSERT_GT(parked_at_door(player), 0U);
  ASSERT_TRUE(streams(true));
  ASSERT_TRUE(end_access(player, client::RevokeDevice{player.id()}));
  world.run_for(1s);
  EXPECT_EQ(parked_at_door(player), 0U);
  EXPECT_FALSE(streams(true));
  EXPECT_FALSE(within(60s, [this] { return streams(true) || streams(false); }));
  EXPECT_TRUE(home.home()->door()->idle().empty());
}

TEST_P(DirectConnections, DieWithTheShareOfTheirGuest) {
  ASSERT_TRUE(share());
  play_and_hold_on(guest);
  ASSERT_GT(parked_at_door(guest), 0U);
  ASSERT_TRUE(streams(true));
  ASSERT_TRUE(end_share());
  world.run_for(1s);
  EXPECT_EQ(parked_at_door(guest), 0U);
  EXPECT_FALSE(streams(true));
  EXPECT_FALSE(within(60s, [this] { return streams(true) || streams(false); }));
  EXPECT_TRUE(home.home()->door()->idle().empty());
}

TEST_P(DirectConnections, GiveWayToTheRelayWhileTheirPathIsCut) {
  town.play(player, home, 0.5);
  ASSERT_TRUE(within(5s, [this] { return streams(true); }));
  const auto is_either = [this](HostId host) {
    return host == home.host() || host == player.host();
  };
  auto& routes = world.network().routes();
  const auto cut = routes.add({is_either, is_either, [](Way& way) { way.blocked = true; }});
  world.network().routes_changed();
  ASSERT_TRUE(within(3s, [this] { return streams(false); }));
  world.run_for(10s);
  routes.remove(cut);
  world.network().routes_changed();
  EXPECT_TRUE(within(20s, [this] { return streams(true) && !streams(false); }));
  EXPECT_TRUE(within(300s, [this] { return player.client()->playing() == 0; }));
  EXPECT_EQ(counted("stream ends"), 1U);
}

INSTANTIATE_TEST_SUITE_P(Seeds, ParkedConnections, ::testing::Range<std::uint64_t>(1, 2));
INSTANTIATE_TEST_SUITE_P(LongSeeds, ParkedConnections, ::testing::Range<std::uint64_t>(2, 4));
INSTANTIATE_TEST_SUITE_P(Seeds, DirectConnections, ::testing::Range<std::uint64_t>(1, 2));
INSTANTIATE_TEST_SUITE_P(LongSeeds, DirectConnections, ::testing::Range<std::uint64_t>(2, 4));

}  // namespace
}  // namespace hearth::sim
