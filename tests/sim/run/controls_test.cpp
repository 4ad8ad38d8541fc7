// The negative controls of the drills that ship. Each runs one seed, until it has failed.

#include "sim/drill/catalogue.hpp"
#include "sim/drill/control.hpp"
#include "sim/program/promtool.hpp"
#include "sim/run/drill_run.hpp"
#include "tests/support/shipped_drills.hpp"

#include <gtest/gtest.h>

#include <string>

namespace hearth::sim {
namespace {

using suite::shipped_folders;
using suite::shipped_names;

class ShippedControl : public ::testing::TestWithParam<std::string> {};

TEST_P(ShippedControl, FailsForItsReason) {
  const auto loaded = drill::load_drill(GetParam(), shipped_folders());
  ASSERT_TRUE(loaded) << loaded.error().detail;
  const auto expected = loaded.value().control.value_or(drill::Control{}).fails;
  ASSERT_NE(expected, "") << "the drill has no [control]";
  const auto control = drill::control_of(loaded.value());
  const auto outcome = control.has_alert_objective() ? with_alerts(run_drill(control, 1)).outcome
                                                     : run_until_failure(control, 1, expected);
  if (drill::lacks_alerts(control, outcome)) {
    GTEST_SKIP() << "promtool is missing";
  }
  EXPECT_TRUE(drill::fails_by(control, outcome, expected))
      << "expected " << expected << ", but its failures are "
      << ::testing::PrintToString(drill::failures_of(control, outcome)) << "\n  hearth drill run "
      << GetParam() << " --control --seeds 1";
}

INSTANTIATE_TEST_SUITE_P(Drills, ShippedControl,
                         ::testing::ValuesIn(suite::played_names(suite::FaultGrain::family)),
                         suite::drill_test_name);

TEST(ShippedDrills, HaveAnRtoThatTheEndOfAMaskedFaultCannotMeet) {
  for (const auto& name : shipped_names()) {
    const auto loaded = drill::load_drill(name, shipped_folders());
    ASSERT_TRUE(loaded) << loaded.error().detail;
    const auto& goals = loaded.value().objectives;
    EXPECT_TRUE(goals.rto || goals.served_badly || goals.edge_success_ratio) << name;
    EXPECT_EQ(drill::why_rto_is_too_long(loaded.value()), "") << name;
  }
}

}  // namespace
}  // namespace hearth::sim
