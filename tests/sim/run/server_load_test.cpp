// Homes that nobody uses, and what a drill reports of the servers' load.

#include "actors/home/home_machine.hpp"
#include "sim/drill/parser.hpp"
#include "sim/drill/story.hpp"
#include "sim/run/dormant_homes.hpp"
#include "sim/run/drill_run.hpp"
#include "sim/run/town.hpp"
#include "sim/run/world_options.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <fmt/format.h>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::sim {
namespace {

using namespace std::chrono_literals;

std::string loss_with_dormant_homes(std::string_view regions, int dormant_homes) {
  return fmt::format(R"(
drill = "dormant-loss"
says = "A region dies under homes that nobody uses."
tolerance = "beyond"
[topology]
regions = {}
homes = 16
clients = 2
[workload]
browse_per_s = 1
[[method]]
at = "5s"
fault = "region.kill"
region = "us"
disks = "keep"
for = "40s"
[verify]
converge_within = "30s"
[sim]
dormant_homes = {}
)",
                     regions, dormant_homes);
}

drill::RunOutcome run_dormant_loss(std::string_view regions) {
  const auto parsed = drill::parse_drill(loss_with_dormant_homes(regions, 14), "loss.toml");
  EXPECT_TRUE(parsed.ok()) << parsed.problems.front();
  auto outcome = run_drill(parsed.drill, 1).outcome;
  EXPECT_TRUE(outcome.violations.empty()) << outcome.violations.front().message;
  return outcome;
}

TEST(DormantHomes, StayDormantWhileTheOthersAreUsed) {
  WorldOptions options;
  options.topology.regions = {"eu"};
  options.topology.homes = 10;
  options.topology.clients = 2;
  options.dormant_homes = 8;
  options.rocks = false;
  Town town(options);
  ASSERT_TRUE(town.found(60s));
  ASSERT_TRUE(let_homes_fall_dormant(town.world()));
  town.begin({.browse_per_s = 2, .commands_per_s = 1});
  town.world().run_for(30s);
  const auto is_dormant = [](const SimNode* home) {
    return home->machine<home::HomeMachine>()->is_dormant();
  };
  EXPECT_EQ(std::ranges::count_if(town.world().nodes(drill::Role::home), is_dormant), 8);
  EXPECT_EQ(town.world().nodes(drill::Role::client).size(), 2U);
}

TEST(DormantHomes, LeaveOneHomeInUse) {
  const auto parsed = drill::parse_drill(loss_with_dormant_homes(R"(["us"])", 16), "loss.toml");
  ASSERT_FALSE(parsed.ok());
  EXPECT_NE(parsed.problems.front().find("dormant_homes"), std::string::npos);
}

TEST(ServerLoad, TheSurvivorsOfARegionTakeAllHomesBeforeItReturns) {
  const auto load = run_dormant_loss(R"(["us", "eu", "ap"])").servers.value();
  EXPECT_EQ(load.homes, 16U);
  EXPECT_GT(load.handshakes_per_s, 0U);
  EXPECT_EQ(load.refused_handshakes, 0U);
  EXPECT_GT(load.homes_without_standby, 0U);
  EXPECT_LT(load.standby_restored_after.value(), 40s);
}

TEST(ServerLoad, WithTwoRegionsHomesLackAStandbyUntilTheLostOneReturns) {
  const auto outcome = run_dormant_loss(R"(["us", "eu"])");
  const auto load = outcome.servers.value();
  EXPECT_EQ(load.homes_without_standby, 16U);
  EXPECT_GE(load.standby_restored_after.value(), 40s);
  std::uint64_t useful_after_return = 0;
  for (const auto& second : outcome.work.at(1).samples) {
    useful_after_return += second.at > 45s ? second.useful : 0;
  }
  EXPECT_GE(useful_after_return, 16U);
}

drill::Drill scaled_loss(int homes, int scale) {
  auto text = loss_with_dormant_homes(R"(["us", "eu", "ap"])", homes - 2);
  text.replace(text.find("homes = 16"), 10, fmt::format("homes = {}", homes));
  const auto parsed = drill::parse_drill(text + fmt::format("scale = {}", scale), "loss.toml");
  EXPECT_TRUE(parsed.ok()) << parsed.problems.front();
  return parsed.drill;
}

TEST(ScaledDrill, OverloadsServersThatFewHomesWouldNotAndSaysThatItIsScaled) {
  const auto plain = run_drill(scaled_loss(60, 1), 1).outcome;
  EXPECT_EQ(plain.servers.value().refused_handshakes, 0U);
  EXPECT_EQ(drill::story_of(scaled_loss(60, 1), plain).back().find("scaled"), std::string::npos);

  const auto large = scaled_loss(60, 400);
  const auto outcome = run_drill(large, 1).outcome;
  EXPECT_GT(outcome.servers.value().refused_handshakes, 0U);
  EXPECT_EQ(outcome.servers.value().homes, 24'000U);
  EXPECT_EQ(outcome.users.value().total, 800U);
  EXPECT_TRUE(drill::story_of(large, outcome).back().starts_with("This run is scaled"));
  EXPECT_NE(drill::story_of(large, outcome).back().find("is too coarse"), std::string::npos);
}

TEST(ScaledDrill, DividesTheLimitsOfTheRealServers) {
  auto large = scaled_loss(60, 400);
  EXPECT_EQ(options_of(large, 1, {}).limits.relay.homes, 300U);
  large.sim.relay_homes = 20'000;
  EXPECT_EQ(options_of(large, 1, {}).limits.relay.homes, 50U);
}

TEST(ServerLoad, IsReportedAsTheHighestOfAllRunsAndSurvivesJson) {
  drill::RunOutcome busy;
  busy.servers = drill::ServerLoad{900, 20, 3, 450, 17, 600, 21s};
  drill::RunOutcome stuck;
  stuck.servers = drill::ServerLoad{100, 30, 1, 5, 0, 1, std::nullopt};
  const auto again = [](const drill::RunOutcome& run) {
    return drill::outcome_from_json(drill::to_json(run)).value();
  };
  EXPECT_EQ(drill::server_load_text({again(busy), again(stuck), again({})}),
            (std::vector<std::string>{
                "Most at one super-peer: homes 900, clients 30, streams 3.",
                "Handshakes: at most 450 a second at one server, and 17 refused.",
                "Up to 600 of the homes had too few super-peers, and some still did at the end."}));
  EXPECT_EQ(again(busy).servers.value().standby_restored_after, 21s);
}

}  // namespace
}  // namespace hearth::sim
