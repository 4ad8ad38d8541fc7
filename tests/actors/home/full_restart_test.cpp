// P6 after a restart of all super-peers, each of which had the homes of the capacity plan. The
// homes' real choice and back-off meet the real queues of servers that have the plan's costs. A
// lone super-peer has two thirds of the homes. One home here stands for 200.

#include "actors/home/super_peer_choice.hpp"
#include "actors/link/dial_plan.hpp"
#include "actors/link/handshake_queue.hpp"
#include "messages/base/limits.hpp"
#include "messages/directory/directory_messages.hpp"
#include "messages/link/frame.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <deque>
#include <map>
#include <random>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

namespace hearth::full_restart_test {
namespace {

using namespace std::chrono_literals;

constexpr std::size_t weight = 200;
constexpr std::size_t homes_each = 45'000;
constexpr std::size_t homes_max = 120'000;
constexpr auto handshake_cost = weight * 830us;
constexpr auto refusal_cost = weight * 40us;
constexpr Millis tick{50};
const link::LinkLimits link_limits;

struct Server {
  link::HandshakeQueue queue{link_limits};
  std::deque<std::uint64_t> working = {};  ///< A home's number is that of its connection.
  std::chrono::microseconds credit{0};
  std::size_t homes = 0;
};
using Servers = std::map<NodeId, Server>;

class Home {
 public:
  Home(std::vector<PlacedNode> places, std::uint64_t seed)
      : choice_(home::Neighbourhood(std::move(places))), plan_(seed, true) {}

  void review(Servers& servers, Instant now) {
    const auto is_up = [this](const NodeId& id) { return up_.contains(id); };
    choice_.review(is_up, is_up, now);
    follow_choice(servers);
  }

  void dial(Servers& servers, std::uint64_t number, bool are_up, Instant now) {
    for (const auto& attempt : plan_.due(now)) {
      auto& server = servers.at(attempt.node);
      if (!are_up) {
        plan_.failed(attempt.node);
      } else if (const auto after =
                     server.queue.add({number, Role::home, std::to_string(number), now}, now)) {
        be_refused(servers, attempt.node, now + *after);
      }
    }
  }

  void be_refused(Servers& servers, const NodeId& id, Instant until) {
    servers.at(id).credit -= refusal_cost;
    plan_.refused(id, until);
  }

  void be_answered(Servers& servers, const NodeId& id, Instant now) {
    if (plan_.wants(id) && up_.insert(id).second) {
      const auto homes = servers.at(id).homes += weight;
      plan_.came(id, now);
      choice_.met(id, 20ms, static_cast<std::uint16_t>(homes * link::load_full / homes_max), now);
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
      servers[places.back().id].queue.set_rivalled(count > 1);
    }
    const auto known = std::min(count, limits::super_peers_per_home_max);
    while (homes.size() * weight * wanted < count * homes_each * (count == 1 ? 2 : 3) / 3) {
      std::ranges::shuffle(places, chance);
      turns.push_back(homes.size());
      homes.emplace_back(
          std::vector(places.begin(), places.begin() + static_cast<std::ptrdiff_t>(known)),
          chance());
    }
  }

  void pass(Millis time, bool are_up) {
    for (const auto end = now + time; now < end; now += tick, ++ticks) {
      std::ranges::shuffle(turns, chance);
      for (const auto i : turns) {
        if ((i + ticks) % 10 == 0) {  // Twice a second, as a home does.
          homes[i].review(servers, now);
        }
        homes[i].dial(servers, i, are_up, now);
      }
      for (auto& [id, server] : servers) {
        work(id, server);
        most = std::max(most, server.homes);
      }
    }
  }

  void work(const NodeId& id, Server& server) {
    server.credit += tick;
    if (server.working.empty()) {
      server.credit = std::min(server.credit, 0us);
    } else if (server.credit >= handshake_cost) {
      server.credit -= handshake_cost;
      homes[server.working.front()].be_answered(servers, id, now);
      server.working.pop_front();
      server.queue.on_answered(now);
    }
    while (const auto turn = server.queue.next(now)) {
      if (turn->return_after) {
        homes[turn->connection].be_refused(servers, id, now + *turn->return_after);
      } else {
        server.queue.on_begun(now);
        server.working.push_back(turn->connection);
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
  std::size_t ticks = 0;
  std::size_t most = 0;  ///< Homes on one super-peer.
};

TEST_P(FullRestart, EveryHomeIsBackInTimeAndNoSuperPeerIsCrowded) {
  pass(std::get<1>(GetParam()), false);
  pass(28s, true);  // The rest is for the report to the directories.
  EXPECT_EQ(with_fewer_than(1), 0);
  pass(42s, true);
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
