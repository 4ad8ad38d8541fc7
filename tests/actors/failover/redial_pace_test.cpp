// How callers that can do without a lost server return to it.

#include "actors/runtime/redial_pace.hpp"

#include "actors/link/dial_plan.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <map>
#include <vector>

namespace hearth::redial_pace_test {
namespace {

using namespace std::chrono_literals;

const NodeId lost{{1}};
constexpr Instant loss{1h};

PeerInfo server_of_size(std::uint64_t size) {
  PeerInfo server;
  server.features = size << link::size_shift | link::sign_of_overload | link::feature_floor;
  return server;
}

/// Of a caller that has lost a directory, and has another.
link::DialPlan paced_plan(std::uint64_t seed) {
  link::DialPlan plan(seed, true);
  plan.want(lost, Role::directory);
  EXPECT_EQ(plan.due(loss - 1min).size(), 1U);
  plan.came(lost, loss - 1min);
  plan.went(lost, loss);
  plan.pace(Role::directory, RedialPace::spread_most);
  return plan;
}

TEST(RedialPace, GivesNoOrderInASmallService) {
  RedialPace pace;
  std::vector<LinkOrder> orders;
  pace.met(server_of_size(0));
  pace.review(Role::directory, true, orders);
  pace.review(Role::directory, false, orders);
  EXPECT_TRUE(orders.empty());
}

TEST(RedialPace, GrowsWithTheLargestServerAndEndsWhenOneIsMissing) {
  RedialPace pace;
  std::vector<LinkOrder> orders;
  for (const std::uint64_t size : {1U, 3U, 2U, 7U}) {
    pace.met(server_of_size(size));
    pace.review(Role::directory, true, orders);
  }
  pace.review(Role::directory, false, orders);
  std::vector<Millis> spreads(orders.size());
  std::ranges::transform(orders, spreads.begin(),
                         [](const auto& order) { return std::get<PaceRedials>(order).spread; });
  EXPECT_EQ(spreads, (std::vector<Millis>{20s, 80s, 10min, 0s}));
}

TEST(PacedRedials, ReachAReturningServerEvenlyAndAllWithinTheSpread) {
  constexpr int callers = 2000;
  for (const auto outage : {1s, 60s, 1800s}) {
    std::map<std::int64_t, int> calls_by_minute;
    for (std::uint64_t seed = 0; seed < callers; ++seed) {
      auto plan = paced_plan(seed);
      while (plan.next().value() < loss + outage) {
        ASSERT_EQ(plan.due(plan.next().value()).size(), 1U);
        plan.failed(lost);
      }
      ++calls_by_minute[(plan.next().value() - loss - outage) / 1min];
    }
    for (const auto& [minute, calls] : calls_by_minute) {
      EXPECT_LT(minute, 10);
      EXPECT_LT(calls, callers / 4);
    }
  }
}

TEST(PacedRedials, ArePromptAgainAsSoonAsThePaceEnds) {
  for (std::uint64_t seed = 0; seed < 100; ++seed) {
    auto plan = paced_plan(seed);
    plan.pace(Role::directory, 0ms);
    EXPECT_LE(plan.next().value(), loss + 50ms);
  }
}

TEST(PacedRedials, DelayNeitherAFirstCallNorAnotherRole) {
  auto plan = paced_plan(1);
  const NodeId super_peer{{2}};
  plan.want(NodeId{{3}}, Role::directory);
  plan.want(super_peer, Role::super_peer);
  EXPECT_EQ(plan.due(loss).size(), 2U);
  plan.failed(super_peer);
  EXPECT_LE(plan.next().value(), loss + 50ms);
}

}  // namespace
}  // namespace hearth::redial_pace_test
