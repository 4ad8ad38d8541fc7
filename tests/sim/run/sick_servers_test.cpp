// A sick server is no worse than a dead one: from 30 s after any fault of one server or one region
// begins, no more users wait than if it had been killed. docs/dev/drills.md describes the sweep.

#include "sim/drill/parser.hpp"
#include "sim/drill/writer.hpp"
#include "sim/run/drill_run.hpp"
#include "tests/support/sick_cells.hpp"
#include "tests/support/suite.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkout_paths.hpp"
#include <array>
#include <fmt/format.h>
#include <fstream>
#include <set>
#include <sstream>

namespace hearth::sim::sick {
namespace {

using namespace std::chrono_literals;

constexpr Millis fault_at = 6s;
constexpr Millis allowed_to_react = 30s;
/// Longer than the pause after which a late server first gets work again.
constexpr Millis watched = 30s;

/// The beginnings of the names of the cells that break the rule. docs/limits.md has the reasons.
const std::vector<std::string_view> exceptions{
    "superpeer_relay_tamper",   "region_relay_tamper",   "superpeer_link_filter",
    "leader_link_filter",       "follower_link_filter",  "region_link_filter",
    "leader_node_strike",       "region_node_strike",    "leader_node_list_wrong_1",
    "region_node_list_wrong_1", "region_clock_offset_3", "region_clock_step_3",
    "region_process_slow_2",    "region_link_reorder_2", "region_link_loss_2"};

const drill::Drill& cluster_with_a_spare() {
  static const auto parsed = drill::parse_drill(R"(drill = "sick"
says = "One server or one region is sick."
tolerance = "beyond"
[topology]
regions = ["us", "eu", "ap"]
super_peers_per_region = 2
edges_per_region = 2
homes = 9
clients = 9
gateways = 6
[workload]
browsers_per_s = 9
screens = 6
browse_per_s = 6
commands_per_s = 2
streams = { count = 4, rate_mbit = 0.2 }
[[method]]
at = "10s"
fault = "all.heal"
)",
                                                "sick.toml");
  return parsed.drill;
}

struct Cell {
  Victim victim;
  drill::FaultAction action;
  std::string name;  ///< Such as edge_process_slow_3, for the third strength or form.
};

void PrintTo(const Cell& cell, std::ostream* out) {  // NOLINT(readability-identifier-naming)
  *out << cell.name;
}

std::vector<Cell> all_cells() {
  const std::map<std::string, std::string> prefixes{{"leader", "us/directory/1"},
                                                    {"follower", "eu/directory/1"},
                                                    {"superpeer", "us/super-peer/1"},
                                                    {"edge", "us/edge/1"},
                                                    {"region", "us/"}};
  std::vector<Cell> cells;
  for (const auto& [name, prefix] : prefixes) {
    Victim victim{name, {}};
    std::ranges::copy_if(
        drill::nodes_of(cluster_with_a_spare().topology), std::back_inserter(victim.nodes),
        [&start = prefix](const auto& node) { return node.name.starts_with(start); });
    std::map<std::string, int> seen;
    for (const auto& action : faults_of(victim)) {
      auto fault = fmt::format("{}_{}", name, drill::name_of(action));
      std::ranges::replace(fault, '.', '_');
      cells.push_back({victim, action, fmt::format("{}_{}", fault, ++seen[fault])});
    }
  }
  return cells;
}

/// The quick run plays every 50th cell, and those that have found something.
std::vector<Cell> cells_to_play() {
  const std::set<std::string> found{"edge_process_slow_3",   "edge_link_loss_2",
                                    "edge_link_bandwidth_3", "superpeer_link_loss_2",
                                    "region_link_latency_2", "leader_node_replace_1",
                                    "leader_link_loss_2"};
  auto cells = all_cells();
  std::size_t number = 0;
  std::erase_if(cells, [&](const Cell& cell) {
    const auto excuses = [&cell](std::string_view start) { return cell.name.starts_with(start); };
    const bool is_chosen = ++number % suite::sweep(50U, 1U) == 0 || found.contains(cell.name);
    return !is_chosen || std::ranges::any_of(exceptions, excuses);
  });
  return cells;
}

drill::Drill drill_with(const drill::FaultAction& action) {
  auto drill = cluster_with_a_spare();
  drill.method = {{.at = fault_at, .action = action}};
  drill.sim.duration = fault_at + allowed_to_react + watched;
  drill.verify.converge_within = {};
  return drill;
}

constexpr std::uint64_t seeds_summed = 3;
using Counts = std::array<drill::UserCount, drill::user_kinds.size()>;

Counts users_with(const drill::FaultAction& action) {
  Counts sums{};
  for (std::uint64_t seed = 1; seed <= seeds_summed; ++seed) {
    const auto users = users_from(drill_with(action), seed, fault_at + allowed_to_react);
    for (std::size_t kind = 0; kind < sums.size(); ++kind) {
      sums.at(kind).affected += users.by_kind.at(kind).affected;
      sums.at(kind).total += users.by_kind.at(kind).total;
    }
  }
  return sums;
}

class SickServer : public ::testing::TestWithParam<Cell> {};

TEST_P(SickServer, IsNoWorseThanADeadOne) {
  const auto& cell = GetParam();
  static std::map<std::string, Counts> deaths;
  const auto [death, is_new] = deaths.try_emplace(cell.victim.name);
  if (is_new) {
    death->second = users_with(drill::KillProcess{cell.victim.choice()});
  }
  const auto sick = users_with(cell.action);
  for (std::size_t kind = 0; kind < sick.size(); ++kind) {
    const auto [affected, total] = sick.at(kind);
    // In each run, one late packet delays one user of any kind, and each of several hundred phones
    // is a user.
    const auto by_chance = std::max(seeds_summed, total / 100);
    EXPECT_GT(total, 0U) << drill::user_kinds.at(kind);
    EXPECT_LE(affected, death->second.at(kind).affected + by_chance)
        << "of " << total << " " << drill::user_kinds.at(kind) << "s, under "
        << drill::one_line(cell.action);
  }
}

TEST(SickServers, EveryExceptionIsACellAndStandsInTheLimits) {
  std::ostringstream limits;
  limits << std::ifstream(HEARTH_SOURCE_DIR "/docs/limits.md").rdbuf();
  const auto cells = all_cells();
  for (const auto exception : exceptions) {
    const auto cell = std::ranges::find_if(
        cells, [exception](const Cell& each) { return each.name.starts_with(exception); });
    ASSERT_NE(cell, cells.end()) << exception;
    EXPECT_THAT(limits.str(), testing::HasSubstr(fmt::format("`{}`", name_of(cell->action))));
  }
}

INSTANTIATE_TEST_SUITE_P(Sweep, SickServer, ::testing::ValuesIn(cells_to_play()),
                         [](const auto& each) { return each.param.name; });

}  // namespace
}  // namespace hearth::sim::sick
