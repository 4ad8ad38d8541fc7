// Where a home would rather be, and what comes of it when many homes choose.

#include "actors/home/neighbourhood.hpp"

#include "actors/home/super_peer_choice.hpp"
#include "messages/base/limits.hpp"
#include "messages/directory/directory_messages.hpp"
#include "messages/link/frame.hpp"
#include "messages/seal/node_list.hpp"

#include <gtest/gtest.h>
#include <range/v3/algorithm/find.hpp>

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace hearth::home {
namespace {

using namespace std::chrono_literals;

NodeId numbered(std::uint8_t number) {
  NodeId id{};
  id.bytes.fill(number);
  return id;
}

const auto eu_1 = numbered(1);
const auto eu_2 = numbered(2);
const auto us_1 = numbered(3);
const auto us_2 = numbered(4);
const auto ap_1 = numbered(5);

class NeighbourhoodTest : public ::testing::Test {
 protected:
  using Ids = std::vector<NodeId>;

  static bool is_any(const NodeId&) { return true; }
  /// Of a home that is at `own`.
  [[nodiscard]] Ids order(const Ids& own = {}) const {
    return around.order(is_any,
                        [&own](const auto& id) { return ranges::find(own, id) != own.end(); });
  }

  Neighbourhood around{{{eu_1, "eu"}, {us_1, "us"}, {ap_1, "ap"}, {eu_2, "eu"}, {us_2, "us"}}};
};

TEST_F(NeighbourhoodTest, PutsTheStandbyIntoTheNextNearestRegion) {
  EXPECT_EQ(order(), (Ids{eu_1, us_1, ap_1, eu_2, us_2})) << "nothing is known yet";
  around.met(us_1, 170ms, 0);
  around.met(ap_1, 90ms, 0);
  EXPECT_EQ(order(), (Ids{eu_1, ap_1, us_1, eu_2, us_2}));
}

TEST_F(NeighbourhoodTest, StaysInTheFirstRegionUntilAnotherIsFourTimesAsNear) {
  around.met(eu_1, 90ms, 0);
  around.met(us_1, 25ms, 0);
  EXPECT_EQ(order().front(), eu_1);
  around.met(us_2, 8ms, 0);
  EXPECT_EQ(order().front(), us_1);
  around.met(us_1, 500ms, 0);
  EXPECT_EQ(order().front(), us_1) << "a delay is no distance";
}

TEST_F(NeighbourhoodTest, TakesTheLessLoadedOfTwo) {
  around.met(eu_1, 10ms, 4000);
  EXPECT_EQ(order().front(), eu_1) << "the other one is not known";
  around.met(eu_2, 10ms, 3600);
  EXPECT_EQ(order().front(), eu_1) << "a little less is no reason to move";
  around.met(eu_2, 10ms, 3000);
  EXPECT_EQ(order().front(), eu_2);
}

TEST_F(NeighbourhoodTest, StaysWhereItIsUntilTheOtherHasClearlyLess) {
  around.met(eu_1, 10ms, 4000);
  around.met(eu_2, 10ms, 3800);
  EXPECT_EQ(order({eu_1}).front(), eu_1);
  EXPECT_EQ(order({eu_2}).front(), eu_2) << "it would go back and forth";
  around.met(eu_2, 10ms, 5000);
  EXPECT_EQ(order({eu_2}).front(), eu_1);
}

TEST_F(NeighbourhoodTest, GetsToKnowOneOfEachRegionAndBothChoices) {
  EXPECT_EQ(around.unmet(is_any), (Ids{eu_1, us_1, ap_1, eu_2, us_2}));
  around.met(eu_1, 10ms, 0);
  around.met(ap_1, 90ms, 0);
  around.met(us_1, 170ms, 0);
  EXPECT_EQ(around.unmet(is_any), Ids{eu_2}) << "the standby will be in ap";
  around.met(eu_2, 10ms, 0);
  EXPECT_TRUE(around.unmet(is_any).empty());
  const auto is_open = [](const NodeId& id) { return id != ap_1; };
  EXPECT_EQ(around.unmet(is_open), Ids{us_2}) << "now it will be in us";
}

// ---- many homes ----

/// Homes that arrive one after the other, and super-peers that are always up.
class Country : public ::testing::Test {
 protected:
  struct SuperPeer {
    std::string region;
    std::size_t takes = 0;
    std::size_t homes = 0;

    [[nodiscard]] std::uint16_t load() const {
      return static_cast<std::uint16_t>(homes * link::load_full / takes);
    }
  };
  /// One home's connections, and what it is attached to.
  struct Home {
    std::string region;
    SuperPeerChoice choice;
    std::map<NodeId, std::uint16_t> load_by_connection = {};
    std::set<NodeId> attached = {};
  };

  void build(const std::string& region, std::size_t count, std::size_t takes) {
    for (std::size_t i = 0; i < count; ++i) {
      seal::ListedNode listed;
      listed.keys.signing.bytes.fill(static_cast<std::uint8_t>(list.nodes.size() + 1));
      listed.role = Role::super_peer;
      listed.region = region;
      list.nodes.push_back(listed);
      super_peers[listed.id()] = {region, takes, 0};
    }
  }

  /// Of a home that lives in the one region to a super-peer in the other.
  static Millis way(const std::string& a, const std::string& b) {
    if (a == b) {
      return 17ms;
    }
    return std::min(a, b) == "ap" && std::max(a, b) == "eu" ? 170ms : 90ms;
  }

  void connect(Home& home) {
    const auto wanted = home.choice.connected();
    std::erase_if(home.load_by_connection, [&](const auto& each) {
      return ranges::find(wanted, each.first) == wanted.end();
    });
    std::erase_if(home.attached, [&](const auto& id) {
      const bool is_gone = !home.load_by_connection.contains(id);
      super_peers.at(id).homes -= is_gone ? 1U : 0U;
      return is_gone;
    });
    for (const auto& id : wanted) {
      const auto& super_peer = super_peers.at(id);
      if (home.load_by_connection.emplace(id, super_peer.load()).second) {
        home.choice.met(id, way(home.region, super_peer.region), super_peer.load(), now);
      }
    }
  }

  void attach(Home& home) {
    for (const auto& id : home.choice.chosen()) {
      auto& super_peer = super_peers.at(id);
      if (!home.load_by_connection.contains(id) || home.attached.contains(id)) {
        continue;
      }
      if (super_peer.homes == super_peer.takes) {
        home.choice.close(id, now);
        continue;
      }
      ++super_peer.homes;
      home.attached.insert(id);
      if (home.load_by_connection.at(id) < link::load_crowded) {
        home.choice.open(id);
      }
    }
  }

  /// Where it is in the end, the first choice first.
  std::vector<NodeId> arrive(const std::string& region) {
    NodeId self{};
    self.bytes[0] = static_cast<std::uint8_t>(++arrived >> 8U);
    self.bytes[1] = static_cast<std::uint8_t>(arrived);
    Home home{region,
              SuperPeerChoice(Neighbourhood(choose_placed_nodes(
                  list, Role::super_peer, region, self, limits::super_peers_per_home_max)))};
    const auto is_up = [&home](const NodeId& id) { return home.load_by_connection.contains(id); };
    const auto is_attached = [&home](const NodeId& id) { return home.attached.contains(id); };
    const std::vector<Millis> pauses(8, 500ms);
    for (const auto& rest : {0ms, SuperPeerChoice::calm}) {
      now += rest;
      for (const auto pause : pauses) {
        connect(home);
        attach(home);
        now += pause;
        home.choice.review(is_up, is_attached, now);
      }
    }
    connect(home);
    EXPECT_TRUE(home.choice.is_settled());
    EXPECT_EQ(home.attached.size(), SuperPeerChoice::wanted);
    return home.choice.chosen();
  }

  [[nodiscard]] std::string region_of(const NodeId& id) const { return super_peers.at(id).region; }

  seal::NodeList list;
  std::map<NodeId, SuperPeer> super_peers;
  std::size_t arrived = 0;
  Instant now{1h};
};

TEST_F(Country, SpreadsHomesEvenly) {
  constexpr std::size_t each = 8;
  constexpr std::size_t homes = 400;
  build("eu", each, 100);
  build("us", each, 100);
  for (std::size_t i = 0; i < homes; ++i) {
    const auto chosen = arrive(i % 2 == 0 ? "eu" : "us");
    ASSERT_EQ(region_of(chosen[0]), i % 2 == 0 ? "eu" : "us");
    ASSERT_NE(region_of(chosen[1]), region_of(chosen[0])) << "a standby must not fall with it";
  }
  constexpr double mean = 2.0 * homes / (2 * each);
  for (const auto& [id, super_peer] : super_peers) {
    EXPECT_NEAR(static_cast<double>(super_peer.homes), mean, mean / 5);
  }
}

TEST_F(Country, GoesFarOnlyWhereTheNearOnesAreFull) {
  build("eu", 2, 20);
  build("us", 2, 1000);
  build("ap", 2, 1000);
  constexpr int near_ones = 2 * 18;  // the last tenth is for those who have no other place
  for (int i = 0; i < 60; ++i) {
    const auto chosen = arrive("eu");
    EXPECT_EQ(region_of(chosen[0]), i < near_ones ? "eu" : "us") << i;
    EXPECT_EQ(region_of(chosen[1]), i < near_ones ? "us" : "ap") << i;
  }
}

}  // namespace
}  // namespace hearth::home
