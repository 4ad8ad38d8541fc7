#include "sim/drill/summary.hpp"

#include "sim/drill/parser.hpp"
#include "tests/sim/drill/drill_texts.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <utility>

namespace hearth::drill {
namespace {

using namespace std::chrono_literals;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

/// Seeds 1, 2 and 4 of a fault at 5 s. Pages recover `rto` later, and the objective is 10 s.
ReportInput runs_that_recover_after(Millis rto) {
  ReportInput input;
  input.drill = parse_drill(small_drill(R"([[steady_state]]
probe = "home.reachable_ratio"
at_least = 0.99
[[method]]
at = "5s"
fault = "process.kill"
nodes = ["home/1"]
for = "8s"
[objectives]
rto = "10s"
)"),
                            "small.toml")
                    .drill;
  for (const std::uint64_t seed : {1U, 2U, 4U}) {
    RunOutcome run;
    run.seed = seed;
    run.simulated = 60s;
    run.rto = rto;
    run.faults = planned_bands(input.drill.method);
    run.outages = {{"browse.success_ratio", 0, 6s, 5s + rto}};
    run.probes = {{"browse.success_ratio", {{1s, 1}, {7s, 0}}, 1, 0, 1},
                  {"home.reachable_ratio", {{1s, 1}, {7s, 1}}, 1, 1, 1}};
    input.runs.push_back(std::move(run));
  }
  return input;
}

TEST(Summary, CountsFailedSeedsAndNamesTheProbe) {
  const auto report = make_report(runs_that_recover_after(12s));
  EXPECT_EQ(tally_text(report), "3 of 3 seeds failed");
  EXPECT_EQ(seeds_text(report), "seeds 1 to 2, 4");
  EXPECT_EQ(report.failures.at(0).failure,
            "recovery took longer than its objective: browse.success_ratio");
  const auto failed = failed_probes(report);
  ASSERT_EQ(failed.size(), 1U);
  EXPECT_THAT(failed[0].text, HasSubstr("10 s in 3 of 3 seeds; at worst it recovered after 12 s"));
}

TEST(Summary, BlamesNoProbeThatRecoveredInTime) {
  const auto report = make_report(runs_that_recover_after(10s));
  EXPECT_EQ(tally_text(report), "3 of 3 seeds");
  EXPECT_TRUE(failed_probes(report).empty());
}

TEST(Summary, FeaturesTheLiveRunThatFailed) {
  auto input = runs_that_recover_after(9s);
  input.live = {input.runs[0], runs_that_recover_after(12s).runs[0]};
  const auto report = make_report(std::move(input));
  EXPECT_EQ(tally_text(report), "0 of 3 seeds failed, 1 of 2 live runs failed");
  EXPECT_EQ(featured_run(report).name, "live run 2");
  EXPECT_THAT(failed_probes(report).at(0).text, HasSubstr("1 of 2 live runs"));
}

TEST(Summary, OrdersTheTimeline) {
  std::vector<Millis> times;
  for (const auto& event : timeline_events(runs_that_recover_after(12s).runs[0])) {
    times.push_back(event.at);
  }
  EXPECT_THAT(times, ElementsAre(5s, 6s, 13s, 17s, 17s));
}

TEST(Summary, OpensThePageWhichHasNoEmptyChart) {
  const auto report = make_report(runs_that_recover_after(12s));
  const auto page = to_html(report);
  std::size_t at = 0;
  for (const auto* text : {"3 of 3 seeds failed", "<b>browse.success_ratio</b>",
                           "Timeline of seed 1", "<svg", "<h2>Objectives"}) {
    at = page.find(text, at);
    ASSERT_NE(at, std::string::npos) << text;
  }
  EXPECT_EQ(page.find("<svg"), page.rfind("<svg")) << "only the probe that changed has a chart";
  EXPECT_THAT(page, Not(HasSubstr("histogram")));
  EXPECT_EQ(to_html(report_from_json(to_json(report)).value()), page);
}

}  // namespace
}  // namespace hearth::drill
