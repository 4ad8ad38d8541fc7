// Browsers reach their homes through the real edge machines, in a whole simulated cluster.

#include "actors/directory/usage_book.hpp"
#include "actors/home/home_machine.hpp"
#include "actors/relay/relay_machine.hpp"
#include "messages/directory/group_map.hpp"
#include "sim/promises/group_copy.hpp"
#include "sim/run/town.hpp"
#include "sim/world/sim_edge.hpp"
#include "sim/world/sim_site.hpp"
#include "sim/world/sim_socket.hpp"
#include "tests/support/client_hellos.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <list>

namespace hearth::sim {
namespace {

using namespace std::chrono_literals;

/// It checks that its home echoes every byte.
class Browser {
 public:
  Browser(World& world, HostId host, const NodeId& home, bool signs_in)
      : socket_(world.network(), world.engine(), host, {"eu.edge.1", edge_port},
                {.bytes =
                     [this](const Bytes& bytes) {
                       received_.insert(received_.end(), bytes.begin(), bytes.end());
                     },
                 .finished = [this] { is_over = true; },
                 .closed = [this] { is_over = true; }}) {
    const auto hello = test::hello_with(test::name_extension(host_name_of(home)), 50);
    send({hello.begin(), hello.begin() + 70});
    send({hello.begin() + 70, hello.end()});
    send(Bytes(50'000, signs_in ? SimSite::password : 0));
  }

  void send(const Bytes& bytes) {
    sent_.insert(sent_.end(), bytes.begin(), bytes.end());
    socket_.send(bytes);
  }
  [[nodiscard]] bool is_served() const { return !is_over && received_ == sent_; }
  [[nodiscard]] std::size_t bytes_sent() const { return sent_.size(); }

  bool is_over = false;

 private:
  static std::string host_name_of(const NodeId& home) {
    return edge::host_name_of(home, edge_domain);
  }

  Bytes sent_;
  Bytes received_;
  SimSocket socket_;
};

class SimulatedEdge : public ::testing::TestWithParam<std::uint64_t> {
 public:
  static WorldOptions options(std::uint64_t seed) {
    WorldOptions made;
    made.seed = seed;
    made.topology = {.regions = {"eu", "us", "ap"}, .homes = 1, .clients = 1};
    made.rocks = false;
    made.topology.edges_per_region = 1;
    return made;
  }

  void SetUp() override {
    ASSERT_TRUE(town.found(60s));
    ASSERT_TRUE(town.everybody_browses(60s));
    world.run_for(5s);
  }

  Browser& connect(bool signs_in = true) {
    return browsers.emplace_back(world, signs_in ? phone : botnet, home.id(), signs_in);
  }
  /// Connects again when a connection ends, as a media element does. Null: not in time.
  Browser* served_within(Millis patience) {
    const auto end = world.engine().now() + patience;
    while (world.engine().now() < end) {
      auto& browser = connect();
      world.run_until(end, [&browser] { return browser.is_served() || browser.is_over; });
      if (browser.is_served()) {
        return &browser;
      }
    }
    return nullptr;
  }
  SimNode& super_peer_in_use() {
    for (const auto& node : world.nodes()) {
      const auto* relay = node->machine<relay::RelayMachine>();
      if (relay != nullptr && relay->counts().streams > 0) {
        return *node;
      }
    }
    ADD_FAILURE() << "no super-peer has a stream";
    return home;
  }
  directory::UsageBytes charged() {
    const auto account = home.machine<home::HomeMachine>()->history().chain()->state().account;
    const auto group =
        directory::founding_map(world.groups()).group_of(directory::bucket_of(account.view()));
    const auto usage = directory::UsageBook::read(*newest_copy(world, group), account);
    directory::UsageBytes sum;
    for (const auto& month : usage.value().months) {
      sum += month.bytes;
    }
    return sum;
  }

  Town town{options(GetParam())};
  World& world = town.world();
  SimNode& home = *world.find("home/1");
  HostId phone = world.network().add_host("phone", "eu", true);
  HostId botnet = world.network().add_host("strangers", "eu", true);
  std::list<Browser> browsers;
};

TEST_P(SimulatedEdge, TellsTheHomeItsDomainAndPassesEveryByte) {
  EXPECT_EQ(home.site()->service(), (edge::EdgeService{edge_domain, edge_port}));
  EXPECT_NE(served_within(1s), nullptr);
}

TEST_P(SimulatedEdge, MovesToTheStandbyWhenTheSuperPeerIsKilled) {
  auto* browser = served_within(1s);
  ASSERT_NE(browser, nullptr);
  super_peer_in_use().crash();
  EXPECT_NE(served_within(1500ms), nullptr);
  EXPECT_TRUE(browser->is_over);
}

TEST_P(SimulatedEdge, EndsTheConnectionsOfASuperPeerThatFallsSilent) {
  auto* browser = served_within(1s);
  ASSERT_NE(browser, nullptr);
  super_peer_in_use().lose_power();
  EXPECT_TRUE(world.run_until(world.engine().now() + 6s, [&] { return browser->is_over; }));
  EXPECT_NE(served_within(1500ms), nullptr);
}

TEST_P(SimulatedEdge, GoesOnWithoutDirectoriesAlsoAfterSuperPeersRestart) {
  ASSERT_NE(served_within(1s), nullptr);
  for (const auto& node : world.nodes()) {
    const auto role = node->spec().role;
    if (role == drill::Role::directory || role == drill::Role::super_peer) {
      node->crash();
    }
    if (role == drill::Role::super_peer) {
      node->boot();
    }
  }
  world.run_for(60s);
  EXPECT_NE(served_within(1s), nullptr);
}

TEST_P(SimulatedEdge, ServesAgainAfterItsOwnRestartAndTheHomes) {
  for (auto* node : {world.find("eu/edge/1"), &home}) {
    node->crash();
    node->boot();
    world.run_for(100ms);
    EXPECT_NE(served_within(5s), nullptr) << node->name();
  }
}

TEST_P(SimulatedEdge, HoldsABrowserWhileItsHomeRestarts) {
  home.crash();
  world.run_for(2s);
  auto& browser = connect();
  world.run_for(2s);
  home.boot();
  EXPECT_TRUE(world.run_until(world.engine().now() + 3s, [&] { return browser.is_served(); }));
}

TEST_P(SimulatedEdge, HoldsBrowsersWhileHomesReturnToRestartedServers) {
  std::vector<SimNode*> servers;
  for (const auto& node : world.nodes()) {
    if (const auto role = node->spec().role;
        role != drill::Role::home && role != drill::Role::client) {
      servers.push_back(&*node);
      node->crash();
    }
  }
  world.run_for(20s);
  for (auto* server : servers) {
    server->boot();
  }
  for (int step = 0; step < 20; ++step) {
    world.run_for(500ms);
    connect();
  }
  world.run_for(2s);
  EXPECT_TRUE(std::ranges::all_of(browsers, &Browser::is_served));
}

TEST_P(SimulatedEdge, HoldsBrowsersWhileADormantHomeFindsItsConnectionsGone) {
  world.find("client/1")->crash();
  world.run_for(100s);
  world.network().rebind(home.host());
  for (int second = 0; second < 14; ++second) {
    connect();
    world.run_for(1s);
  }
  EXPECT_TRUE(std::ranges::all_of(browsers, &Browser::is_served));
}

TEST_P(SimulatedEdge, ADormantHomeFollowsTwoEdgesToANewDomainButNotOne) {
  const auto rename = [this](const char* name) {
    auto& edge = *world.find(name);
    edge.permit_edge("a.test", world.nodes().front()->member().self);
    edge.crash();
    edge.boot();
  };
  world.find("client/1")->crash();
  rename("eu/edge/1");
  world.run_for(5s);
  home.crash();
  home.boot();
  world.run_for(5s);
  EXPECT_NE(served_within(1s), nullptr) << "through the edge with the other domain";
  browsers.clear();
  world.run_for(120s);
  ASSERT_TRUE(home.link_counters().needs_no_directory) << "it is not dormant";
  EXPECT_EQ(home.site()->service().domain, edge_domain);
  rename("us/edge/1");
  world.run_for(10s);
  EXPECT_EQ(home.site()->service().domain, "a.test");
}

TEST_P(SimulatedEdge, SoonRefusesTheBrowsersOfAHomeThatStaysOff) {
  ASSERT_NE(served_within(1s), nullptr);
  home.crash();
  for (const auto patience : {12'000ms, 500ms}) {
    auto& browser = connect();
    EXPECT_TRUE(world.run_until(world.engine().now() + patience, [&] { return browser.is_over; }));
  }
}

TEST_P(SimulatedEdge, KeepsAListenerDuringAFloodAndChargesOnlyItsBytes) {
  auto* listener = served_within(1s);
  ASSERT_NE(listener, nullptr);
  for (int i = 0; i < 300; ++i) {
    connect(false);
    world.run_for(5ms);
  }
  listener->send(Bytes(1000, 1));
  world.run_for(70s);
  EXPECT_TRUE(listener->is_served());
  EXPECT_GE(home.site()->connections(), 100U);
  EXPECT_LE(home.site()->connections(), 1 + 2 * relay::BrowserLimits{}.strangers_per_home);
  EXPECT_EQ(charged(), (directory::UsageBytes{listener->bytes_sent(), listener->bytes_sent()}));
}

INSTANTIATE_TEST_SUITE_P(Seeds, SimulatedEdge, ::testing::Range<std::uint64_t>(1, 2));
INSTANTIATE_TEST_SUITE_P(LongSeeds, SimulatedEdge, ::testing::Range<std::uint64_t>(2, 6));

}  // namespace
}  // namespace hearth::sim
