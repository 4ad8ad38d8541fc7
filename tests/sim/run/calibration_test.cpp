// The probes against outages of known length, and workloads that do not happen.

#include "sim/drill/parser.hpp"
#include "sim/run/drill_run.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::sim {
namespace calibration_test {

using testing::Contains;
using testing::ElementsAre;
using testing::IsEmpty;

constexpr double fault_at_s = 5;
constexpr std::string_view kill_home = "{ fault = 'process.kill', role = 'home'";

drill::Drill drill_of(std::string_view rest) {
  const auto parsed = drill::parse_drill(fmt::format(R"(
drill = "calibration"
says = "A role is out of service."
tolerance = "beyond"
objectives = {{ hold = "2s" }}
verify = {{ converge_within = "10s" }}
{})",
                                                     rest),
                                         "calibration.toml");
  EXPECT_THAT(parsed.problems, IsEmpty());
  return parsed.drill;
}

/// Scenario is one outage and the probes that must see it.
struct Scenario {
  std::string_view method;  ///< Without the `at` and `for` of its fault.
  std::string_view workload;
  std::vector<std::string_view> bounds;
  std::vector<std::string_view> served;  ///< Kinds of trace lines that show service.
};

/// The truth comes from the trace and not from a probe: the outage runs from the fault to the
/// first service after the fault's end.
void expect_calibrated(const Scenario& scenario, int length_s, std::uint64_t seed) {
  auto text = fmt::format(R"(topology = {{ regions = ["us"], homes = 1, clients = 1 }}
workload = {{ {} }}
method = [{}, at = "{}s", for = "{}s" }}]
)",
                          scenario.workload, scenario.method, fault_at_s, length_s);
  for (const auto bound : scenario.bounds) {
    for (const int window_s : {2, 10, 60}) {
      text += fmt::format("[[steady_state]]\n{}\nwindow = \"{}s\"\n", bound, window_s);
    }
  }
  Instant began;
  bool is_healed = false;
  std::optional<double> truth_s;
  const auto read = [&](const Trace::Line& line) {
    began = line.actor == "fault" ? line.at : began;
    is_healed = is_healed || line.actor == "fault ends";
    if (is_healed && !truth_s && line.actor == "person" &&
        std::count(scenario.served.begin(), scenario.served.end(), line.kind) > 0) {
      truth_s = std::chrono::duration<double>(line.at - began).count();
    }
  };
  const auto plan = drill_of(text);
  const auto outcome = run_drill(plan, seed, {}, read).outcome;
  SCOPED_TRACE(fmt::format("seed {}\n{}", seed, scenario.workload));
  ASSERT_TRUE(truth_s);
  EXPECT_EQ(outcome.outages.size(), plan.steady_state.size()) << "every bound sees the outage";
  for (const auto& outage : outcome.outages) {
    const auto end_s = std::chrono::duration<double>(outage.end.value_or(Millis{0})).count();
    EXPECT_NEAR(end_s - fault_at_s, *truth_s, 1)
        << outage.probe << " over " << plan.steady_state[outage.bound].window.count() << " ms";
  }
  const auto restored = plan.method.front().at + outcome.rto.value_or(Millis{0});
  EXPECT_NEAR(std::chrono::duration<double>(restored).count() - fault_at_s, *truth_s, 1);
}

class Calibration : public ::testing::TestWithParam<int> {
 protected:
  static void expect_on_some_seeds(const Scenario& scenario) {
    for (std::uint64_t seed = 1; seed <= 3; ++seed) {
      expect_calibrated(scenario, GetParam(), seed);
    }
  }
};

TEST_P(Calibration, PagesSeeHomesEvenIfFewAreRequested) {
  expect_on_some_seeds(
      {kill_home,
       "browse_per_s = 0.2",
       {"probe = 'browse.success_ratio'\nat_least = 0.99", "probe = 'browse.p99'\nat_most = '1s'",
        "probe = 'home.reachable_ratio'\nat_least = 0.99",
        "probe = 'session.connected_ratio'\nat_least = 0.99"},
       {"page"}});
}

TEST_P(Calibration, CommandsSeeTheDirectoryEvenIfFewAreSent) {
  expect_on_some_seeds({"{ fault = 'process.kill', role = 'directory'",
                        "commands_per_s = 0.2",
                        {"probe = 'directory.success_ratio'\nat_least = 0.99",
                         "probe = 'directory.commit_p99'\nat_most = '1500ms'"},
                        {"done"}});
}

TEST_P(Calibration, OpenStreamsSeeHomes) {
  expect_on_some_seeds({kill_home,
                        "streams = { count = 1, rate_mbit = 16 }",
                        {"probe = 'stream.success_ratio'\nat_least = 0.99",
                         "probe = 'stream.gap_p95'\nat_most = '1s'",
                         "probe = 'stream.rebuffer_ratio'\nat_most = 0.01"},
                        {"stream goes on", "first byte"}});
}

TEST_P(Calibration, OpeningsSeeHomesEvenIfNoTrackEnds) {
  expect_on_some_seeds({kill_home,
                        "streams = { count = 1, rate_mbit = 0.5 }",
                        {"probe = 'stream.open_p99'\nat_most = '1s'"},
                        {"first byte"}});
}

INSTANTIATE_TEST_SUITE_P(Seconds, Calibration, ::testing::Values(2));
INSTANTIATE_TEST_SUITE_P(LongSeconds, Calibration, ::testing::Values(8, 40));

constexpr std::string_view watched_pages = R"(
steady_state = [{ probe = "browse.success_ratio", at_least = 0.99 }]
sim = { duration = "30s" }
)";

TEST(IdleWorkload, FailsADrillThatHasNobodyToShareWithOrToRevoke) {
  const auto plan = drill_of(fmt::format("{}{}", watched_pages,
                                         R"(
topology = { regions = ["us"], homes = 1, clients = 1 }
workload = { browse_per_s = 2, commands_per_s = 1, rescans_per_s = 0.5, share_changes_per_s = 5, )"
                                         "revocations = 1 }"));
  EXPECT_THAT(drill::failures_of(plan, run_drill(plan, 1).outcome),
              ElementsAre("the workload did not happen: share_changes_per_s",
                          "the workload did not happen: revocations"));
  EXPECT_THAT(checked_promises(plan), Contains("P13"));
}

drill::Drill storm(std::string_view fault_before) {
  return drill_of(fmt::format(R"({}
topology = {{ regions = ["us"], homes = 3, clients = 6 }}
workload = {{ browse_per_s = 2 }}
method = [{}{{ at = "5s", fault = "load.hot_item", home = "home/1", rate_mbit = 1, for = "5s" }}]
)",
                              watched_pages, fault_before));
}

TEST(Storm, IsPlayedByTheClientsOfEveryHousehold) {
  const auto plan = storm("");
  const auto outcome = run_drill(plan, 1).outcome;
  EXPECT_THAT(drill::failures_of(plan, outcome), IsEmpty());
  EXPECT_EQ(outcome.counters.at("first byte of others"), 4U);
  EXPECT_FALSE(outcome.counters.contains("stream fails"));
}

TEST(LinkFault, StrikesEachDirectionOnceWhereItsEndsOverlap) {
  const auto delay_of_commands = [](std::string_view links) {
    const auto plan = drill_of(fmt::format(R"(
topology = {{ regions = ["us", "eu", "ap"], directories_per_region = 1, homes = 3, clients = 3 }}
workload = {{ commands_per_s = 4 }}
method = [{{ at = "3s", fault = "link.latency", add = "100ms", for = "5s", {} }}]
)",
                                           links));
    return run_drill(plan, 1).outcome.commands_delay.value_or(Millis{0});
  };
  const auto once = delay_of_commands("from = 'directory', to = 'directory', one_way = true");
  EXPECT_GE(once, Millis{200});
  EXPECT_EQ(delay_of_commands("from = 'directory', to = 'directory'"), once);
}

TEST(Storm, FailsTheDrillIfNobodyPlays) {
  const auto plan = storm(R"({ at = "1s", fault = "process.kill", role = "client", for = "9s" },)");
  EXPECT_THAT(run_drill(plan, 1).outcome.idle_workload, ElementsAre("load.hot_item"));
}

}  // namespace calibration_test
}  // namespace hearth::sim
