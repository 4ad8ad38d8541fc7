// How directories agree on what belongs to the whole service.

#include "actors/directory/service_agreement.hpp"

#include "actors/edge/browser_dial_machine.hpp"
#include "tests/support/relay_fixture.hpp"

#include <algorithm>
#include <random>
#include <set>

namespace hearth::test {
namespace {

using namespace std::chrono_literals;
using directory::ServiceSettings;

/// Three servers of `hearth serve`. Each has a directory, and an edge unless its domain is empty.
class AgreeingServers : public ::testing::Test {
 public:
  struct Server {
    seal::Identity keys;
    NodeId edge;
    std::string domain = "homes.test";
    std::uint64_t quota = 0;
    std::shared_ptr<directory::ServiceView> view = std::make_shared<directory::ServiceView>();
    std::optional<directory::ServiceAgreement> runs = {};
  };

  void list(std::uint8_t count) {
    std::vector<seal::ListedNode> listed;
    for (std::uint8_t i = 0; i < count; ++i) {
      if (i == servers.size()) {
        servers.push_back({hearth::testing::identity_of(static_cast<std::uint8_t>(1 + i)),
                           hearth::testing::identity_of(static_cast<std::uint8_t>(11 + i)).id});
      }
      listed.emplace_back().keys = servers[i].keys.keys;
      listed.back().role = Role::directory;
    }
    nodes.nodes = listed;
  }
  void stop(std::size_t index) {
    servers[index].runs.reset();
    for (auto& other : servers) {
      if (other.runs) {
        other.runs->directory_down(servers[index].keys.id, 1);
      }
    }
  }
  void restart(std::size_t index, const std::string& domain) {
    stop(index);
    auto& server = servers[index];
    server.domain = domain;
    server.view = std::make_shared<directory::ServiceView>(server.view->record());
    server.view->set_own_edge(domain.empty() ? NodeId{} : server.edge);
    server.view->set_own(&ServiceSettings::quota, directory::quota_setting(server.quota));
    server.runs.emplace(server.keys.id, server.view);
    for (auto& other : servers) {
      if (other.runs && &other != &server) {
        other.runs->directory_up(peer_of(server));
        server.runs->directory_up(peer_of(other));
      }
    }
  }
  void start(std::uint8_t count) {
    list(count);
    for (std::size_t i = 0; i < count; ++i) {
      restart(i, "homes.test");
    }
    pass(5s);
  }
  /// Notes in `seen` every domain that a directory would tell a home.
  void pass(std::chrono::seconds time) {
    for (const auto end = now + time; now < end; now += 1s) {
      for (auto& server : servers) {
        if (server.runs) {
          review(server);
        }
      }
    }
  }
  [[nodiscard]] std::string domain_at(std::size_t index) const {
    return servers[index].runs->edges().domain;
  }

  std::vector<Server> servers;
  seal::NodeList nodes;
  Instant now{1h};
  std::set<std::string> seen;

 private:
  static PeerInfo peer_of(const Server& server) {
    PeerInfo info;
    info.node = server.keys.id;
    info.session = 1;
    return info;
  }
  void review(Server& server) {
    std::vector<seal::EdgePermit> edges;
    for (const auto& each : servers) {
      if (each.runs && !each.domain.empty()) {
        edges.push_back({each.keys.id, each.edge, {each.domain}});
      }
    }
    std::vector<Tell> tells;
    static_cast<void>(server.runs->review(edges, nodes, now, tells));
    if (!server.runs->edges().domain.empty()) {
      seen.insert(server.runs->edges().domain);
    }
    for (const auto& tell : tells) {
      auto& to =
          *std::ranges::find(servers, tell.to, [](const auto& each) { return each.keys.id; });
      EXPECT_TRUE(to.runs->take({{}, server.keys.id, Role::directory, 1, tell.envelope}));
    }
  }
};

const std::set<std::string> only_the_right_domain{"homes.test"};

TEST_F(AgreeingServers, NoOrderOfStartsAndStopsLetsOneServersTypoWin) {
  for (unsigned seed = 1; seed <= 50; ++seed) {
    servers.clear();
    start(3);
    std::mt19937 random(seed);
    const auto careless = random() % 3;
    for (int step = 0; step < 20; ++step) {
      const auto index = random() % 3;
      if (random() % 3 == 0) {
        stop(index);
      } else {
        servers[index].quota = index == careless ? 5 : 0;
        restart(index, index == careless ? "a.test" : "homes.test");
      }
      pass(std::chrono::seconds(random() % 40));
      ASSERT_EQ(servers[index].view->quota_bytes(), 0U) << "seed " << seed;
    }
    ASSERT_EQ(seen, only_the_right_domain) << "seed " << seed;
  }
}

TEST_F(AgreeingServers, AServerThatJoinsWithATypoTakesTheServicesDomain) {
  start(1);
  list(2);
  restart(1, "a.test");
  pass(60s);
  servers[0].domain = "";  // Its edge has crashed.
  pass(60s);
  stop(0);
  pass(60s);
  EXPECT_EQ(domain_at(1), "homes.test");
  EXPECT_EQ(seen, only_the_right_domain);
}

TEST_F(AgreeingServers, ARollingChangeTakesEffectWithTheSecondOfThree) {
  start(3);
  restart(0, "new.test");
  pass(60s);
  EXPECT_EQ(seen, only_the_right_domain);
  restart(1, "new.test");
  pass(5s);
  EXPECT_EQ(domain_at(2), "new.test");
}

TEST_F(AgreeingServers, AServerThatWasOffLearnsOfAChange) {
  start(3);
  stop(2);
  restart(0, "new.test");
  restart(1, "new.test");
  pass(5s);
  stop(1);
  restart(2, "homes.test");
  pass(60s);
  EXPECT_EQ(domain_at(0), "new.test");
  EXPECT_EQ(domain_at(2), "new.test");
}

TEST_F(AgreeingServers, ASingleServerChangesAtOnceAlsoWithANewEdge) {
  start(1);
  servers[0].edge = hearth::testing::identity_of(99).id;
  servers[0].quota = 5;
  restart(0, "new.test");
  pass(1s);
  EXPECT_EQ(domain_at(0), "new.test");
  EXPECT_EQ(servers[0].view->quota_bytes(), 5U);
}

TEST_F(AgreeingServers, TheOnlyEdgeOfAClusterCorrectsItsFirstDomain) {
  list(3);
  restart(0, "a.test");
  restart(1, "");
  restart(2, "");
  pass(5s);
  restart(0, "homes.test");
  pass(5s);
  EXPECT_EQ(domain_at(2), "homes.test");
}

TEST_F(AgreeingServers, ServersThatHaveTurnedTheirEdgesOffLeaveTheDomainToTheLast) {
  start(3);
  restart(0, "new.test");
  restart(1, "");
  stop(2);
  pass(60s);
  EXPECT_EQ(seen, only_the_right_domain);
  restart(2, "");
  pass(5s);
  EXPECT_EQ(domain_at(2), "new.test");
}

TEST_F(AgreeingServers, AnEdgeThatIsLeftAloneChangesTheDomainOnlyAfterTenMinutes) {
  start(3);
  servers[1].domain = servers[2].domain = "";  // Their edges have crashed.
  restart(0, "new.test");
  pass(700s);
  EXPECT_EQ(seen, only_the_right_domain);
  restart(0, "homes.test");
  pass(610s);
  restart(0, "new.test");
  pass(5s);
  EXPECT_EQ(domain_at(1), "new.test");
}

TEST_F(AgreeingServers, ServersThatJoinWithoutASettingDoNotRemoveIt) {
  list(1);
  servers[0].quota = 500;
  start(1);
  list(3);
  restart(1, "homes.test");
  restart(2, "homes.test");
  pass(60s);
  EXPECT_EQ(servers[2].view->quota_bytes(), 500U);
  servers[0].quota = 0;
  restart(0, "homes.test");
  pass(3s);
  EXPECT_EQ(servers[2].view->quota_bytes(), 0U);
}

/// `self` stands for the home.
class HomeAndDomain : public RelayTest {
 public:
  void SetUp() override {
    static_cast<void>(machine.step(edge::EnableBrowsers{true}, {}));
    const auto info = peer(directory, Role::directory);
    ASSERT_EQ(told(machine.step(PeerUp{info}, {}), {{"homes.test"}}), 1U);
  }
  /// Wakes the home, and returns how many domains it takes from the answer to its question.
  std::size_t woken_and_told(const edge::EdgeDescribed& described) {
    const auto timer = machine.step(AccountChanging{}, {}).timers.at(0);
    EXPECT_LE(timer.after, 1s);
    return told(machine.step(TimerFired{timer.timer}, {}), described);
  }
  std::size_t told(const edge::BrowserDialMachine::Effects& asked,
                   const edge::EdgeDescribed& described) {
    const Answered answer{asked.asks.at(0).token, envelope(directory, described)};
    return only<edge::EdgeService>(machine.step(answer, {}).commands).size();
  }

  edge::BrowserDialMachine machine{self.id, nodes()};
};

TEST_F(HomeAndDomain, AsksAgainWhenItIsWoken) {
  EXPECT_EQ(woken_and_told({{"new.test"}}), 1U);
}

TEST_F(HomeAndDomain, TakesNoOtherDomainFromADirectoryThatIsCutOff) {
  EXPECT_EQ(woken_and_told({{"old.test"}, {}, true}), 0U);
  EXPECT_EQ(woken_and_told({{"homes.test"}, {}, true}), 1U);
}

}  // namespace
}  // namespace hearth::test
