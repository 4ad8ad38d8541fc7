// Where a home is attached while its primary super-peer is down.

#include "actors/home/super_peer_choice.hpp"

#include <gtest/gtest.h>

#include <set>

namespace hearth::home {
namespace {

TEST(StandIn, KeepsAHomeInItsRegionUntilThePrimaryReturns) {
  std::vector<PlacedNode> places;
  for (const auto* region : {"eu", "us", "ap", "sa", "eu", "eu"}) {
    NodeId id{};
    id.bytes.fill(static_cast<std::uint8_t>(places.size()));
    places.push_back({id, region});
  }
  SuperPeerChoice choice{Neighbourhood(places)};
  Instant now{};
  const auto chosen_without = [&](const std::set<int>& down) {
    const auto is_up = [&down](const NodeId& id) { return !down.contains(id.bytes.front()); };
    for (const auto end = now + 2 * SuperPeerChoice::calm; now < end; now += Millis(500)) {
      choice.review(is_up, is_up, now);
    }
    std::set<int> numbers;
    for (const auto& id : choice.chosen()) {
      numbers.insert(id.bytes.front());
    }
    return numbers;
  };
  EXPECT_EQ(chosen_without({0}), (std::set{0, 1, 2, 4}));
  EXPECT_EQ(choice.nearest_first(),
            (std::vector{places[0].id, places[4].id, places[1].id, places[2].id}));
  EXPECT_EQ(chosen_without({1}), (std::set{0, 1, 2})) << "the standby stays in another region";
  EXPECT_EQ(chosen_without({}), (std::set{0, 1}));
  EXPECT_EQ(chosen_without({0, 4, 5}), (std::set{0, 1, 2, 4})) << "a lost region is not searched";
  EXPECT_TRUE(choice.is_settled());
}

}  // namespace
}  // namespace hearth::home
