// The drills that ship, a seed each: promises and objectives. `hearth drill run` plays many.

#include "sim/drill/catalogue.hpp"
#include "sim/program/promtool.hpp"
#include "sim/run/drill_run.hpp"
#include "tests/support/shipped_drills.hpp"
#include "tests/support/suite.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>

namespace hearth::sim {
namespace {

constexpr std::uint64_t seeds = 1;

class ShippedDrill : public ::testing::TestWithParam<std::string> {};

TEST_P(ShippedDrill, Holds) {
  const auto drill = drill::load_drill(GetParam(), suite::shipped_folders());
  ASSERT_TRUE(drill) << drill.error().detail;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    const auto run = with_alerts(run_drill(drill.value(), seed));
    if (drill::lacks_alerts(drill.value(), run.outcome)) {
      GTEST_SKIP() << "promtool is missing";
    }
    RecordProperty("rto_ms", run.outcome.rto ? std::to_string(run.outcome.rto->count()) : "never");
    EXPECT_LE(run.outcome.rto_from_detection, run.outcome.rto);
    for (const auto& failure : drill::failures_of(drill.value(), run.outcome)) {
      ADD_FAILURE() << failure << "\n  hearth drill replay " << GetParam() << " --seed " << seed;
    }
    for (const auto& who : run.outcome.waiting_for) {
      ADD_FAILURE() << who;
    }
    for (const auto& one : run.outcome.violations) {
      ADD_FAILURE() << one.promise << " at " << one.at.count() << " ms, " << one.node << ": "
                    << one.message;
    }
  }
}

/// In these seeds, phones come to the edge that has returned before its directory knows any home.
TEST(LongShippedDrill, RegionLossPhonesHoldsWithPlainDns) {
  auto drill = drill::load_drill("region-loss-phones", suite::shipped_folders()).value();
  drill.topology.dns = drill::Dns::plain;
  for (const std::uint64_t seed : {4U, 7U, 19U, 21U}) {
    const auto outcome = run_drill(drill, seed).outcome;
    EXPECT_TRUE(drill::failures_of(drill, outcome).empty()) << seed;
  }
}

bool takes_a_server_away(std::uint64_t seed, bool has_fault) {
  auto drill = drill::load_drill("superpeer-late", suite::shipped_folders()).value();
  drill.workload.commands_per_s = 4;
  drill.workload.browse_per_s = 4;
  if (!has_fault) {
    std::get<drill::DelayLinks>(drill.method.front().action).add = {};
  }
  return std::ranges::any_of(run_drill(drill, seed).outcome.covered,
                             [](const auto& branch) { return branch.starts_with("outlier:"); });
}

TEST(Outliers, ALateServerIsTakenAway) {
  EXPECT_TRUE(takes_a_server_away(1, true));
}

class WithoutAFault : public ::testing::TestWithParam<int> {};

TEST_P(WithoutAFault, NoServerIsTakenAway) {
  EXPECT_FALSE(takes_a_server_away(static_cast<std::uint64_t>(GetParam()), false));
}

INSTANTIATE_TEST_SUITE_P(Seeds, WithoutAFault, ::testing::Range(1, suite::sweep(1, 100) + 1),
                         ::testing::PrintToStringParamName());

INSTANTIATE_TEST_SUITE_P(Drills, ShippedDrill,
                         ::testing::ValuesIn(suite::played_names(suite::FaultGrain::kind)),
                         suite::drill_test_name);

}  // namespace
}  // namespace hearth::sim
