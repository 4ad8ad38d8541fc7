// P6 after a restart of all super-peers, each of which had 60,000 homes. The homes' real choice and
// back-off meet servers that manage 1,600 handshakes a second, as `./dev bench stress restart` has
// measured. A lone super-peer needs four fifths of its pace. One home here stands for 200.

#include "actors/home/super_peer_choice.hpp"
#include "actors/link/dial_plan.hpp"
#include "actors/link/handshake_pace.hpp"
#include "messages/base/limits.hpp"
#include "messages/link/frame.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <random>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

namespace hearth::full_restart_test {
namespace {

using namespace std::chrono_literals;
using link::HandshakePace;

constexpr std::size_t weight = 200;
constexpr std::size_t homes_each = 60'000;
constexpr std::size_t homes_max = 120'000;

struct Server {
  std::size_t credit = 0;  ///< Handshakes that it can still begin.
  std::size_t homes = 0;
};
using Servers = std::map<NodeId, Server>;

class Home {
 public:
  Home(std::vector<PlacedNode> places, std::uint64_t seed)
      : choice_(home::Neighbourhood(std::move(places))), plan_(seed) {}

  void review(Servers& servers, Instant now) {
    const auto is_up = [this](const NodeId& id) { return up_.contains(id); };
    choice_.review(is_up, is_up, now);
    follow_choice(servers);
  }

  void dial(Servers& servers, Instant now) {
    for (const auto& attempt : plan_.due(now)) {
      auto& server = servers.at(attempt.node);
      if (server.credit < weight) {
        plan_.failed(attempt.node);
        continue;
      }
      server.credit -= weight;
      server.homes += weight;
      up_.insert(attempt.node);
      plan_.came(attempt.node, now);
      const auto load = static_cast<std::uint16_t>(server.homes * link::load_full / homes_max);
      choice_.met(attempt.node, 20ms, load, now);
      follow_choice(servers);
    }
  }

  [[nodiscard]] std::size_t super_peers() const { return up_.size(); }

 private:
  void follow_choice(Servers& servers) {
    const auto wanted = choice_.connected();
    for (const auto& id : plan_.wanted()) {
      if (std::ranges::count(wanted, id) == 0) {
        plan_.forget(id);
        servers.at(id).homes -= up_.erase(id) * weight;
      }
    }
    for (const auto& id : wanted) {
      plan_.want(id);
    }
  }

  home::SuperPeerChoice choice_;
  link::DialPlan plan_;
  std::set<NodeId> up_;
};

/// The number of super-peers, and how long they were down.
class FullRestart : public ::testing::TestWithParam<std::tuple<std::size_t, Millis>> {
 public:
  FullRestart() {
    std::vector<PlacedNode> places;
    for (std::size_t i = 0; i < count; ++i) {
      places.push_back({NodeId{{static_cast<std::uint8_t>(i + 1)}}, "eu"});
      servers[places.back().id] = {};
    }
    const auto known = std::min(count, limits::super_peers_per_home_max);
    while (homes.size() * weight * wanted < count * homes_each) {
      std::ranges::shuffle(places, chance);
      turns.push_back(homes.size());
      homes.emplace_back(
          std::vector(places.begin(), places.begin() + static_cast<std::ptrdiff_t>(known)),
          chance());
    }
  }

  void pass(Millis time, std::size_t per_window) {
    for (const auto end = now + time; now < end; now += HandshakePace::window, ++windows) {
      for (auto& [id, server] : servers) {
        // The spare credit makes up for homes that come 200 at a time.
        server.credit = std::min(server.credit, 8 * weight) + per_window;
        most = std::max(most, server.homes);
      }
      std::ranges::shuffle(turns, chance);
      for (const auto i : turns) {
        if ((i + windows) % 5 == 0) {  // Twice a second, as a home does.
          homes[i].review(servers, now);
        }
        homes[i].dial(servers, now);
      }
    }
  }

  [[nodiscard]] std::ptrdiff_t with_fewer_than(std::size_t super_peers) const {
    return std::ranges::count_if(
        homes, [super_peers](const Home& home) { return home.super_peers() < super_peers; });
  }

  std::size_t count = std::get<0>(GetParam());
  std::size_t wanted = std::min(count, home::SuperPeerChoice::wanted);
  Servers servers;
  std::vector<Home> homes;
  std::vector<std::size_t> turns;  ///< Of `homes`, in the order in which they reach the servers.
  std::mt19937_64 chance{count};
  Instant now{1h};
  std::size_t windows = 0;
  std::size_t most = 0;  ///< Homes on one super-peer.
};

TEST_P(FullRestart, EveryHomeIsBackInTimeAndNoSuperPeerIsCrowded) {
  const auto per_window = count == 1 ? HandshakePace::homes_per_window * 4 / 5 : 160;
  pass(std::get<1>(GetParam()), 0);
  pass(28s, per_window);  // The rest is for the report to the directories.
  EXPECT_EQ(with_fewer_than(1), 0);
  pass(42s, per_window);
  EXPECT_EQ(with_fewer_than(wanted), 0);
  EXPECT_LT(most * link::load_full / homes_max, link::load_crowded);
}

INSTANTIATE_TEST_SUITE_P(OfThePlan, FullRestart,
                         ::testing::Combine(::testing::Values(1U, 3U),
                                            ::testing::Values(1000ms, 15'000ms)));
INSTANTIATE_TEST_SUITE_P(LongOfThePlan, FullRestart,
                         ::testing::Combine(::testing::Values(6U, 12U),
                                            ::testing::Values(1000ms, 15'000ms)));

}  // namespace
}  // namespace hearth::full_restart_test
