#include "sim/drill/summary.hpp"

#include "sim/drill/parser.hpp"
#include "sim/drill/story.hpp"
#include "tests/sim/drill/drill_texts.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <string>
#include <utility>
#include <vector>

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

/// The operator caused the fault 8 s later than the file says, and pages recovered `rto` after it.
ReportInput observed_late(Millis rto) {
  auto input = runs_that_recover_after(2s);
  auto live = input.runs[0];
  live.rto = rto;
  live.faults = {{"process.kill", 13s, 13s}};
  live.outages = {{"browse.success_ratio", 0, 14s, 13s + rto}};
  live.probes[0] = {"browse.success_ratio", {{1s, 1}, {15s, 0.156}}, 1, 0.156, 1};
  live.users = {7, 9, 0, 6s, 4s};
  input.runs[1].users = {1, 4, 0, 1500ms, 1500ms};
  input.runs[2].users = {0, 4, 0, 200ms};
  input.live = {live};
  return input;
}

TEST(Summary, CountsAnObservedRecoveryFromTheFaultAsItHappened) {
  EXPECT_THAT(failed_probes(make_report(observed_late(12s))).at(0).text,
              HasSubstr("it recovered after 12 s"));
  EXPECT_TRUE(failed_probes(make_report(observed_late(9s))).empty());
}

/// The operator was to recover a lost majority, and users were served soon after the planned time.
Report observed_recovery(bool has_outage) {
  auto input = runs_that_recover_after(9s);
  input.drill.method.push_back({10s, 0s, 0s, 1, RecoverQuorum{"eu/directory/1"}});
  auto& live = input.live.emplace_back(input.runs.front());
  live.is_observed = true;
  live.faults = planned_bands(input.drill.method);
  for (auto& band : live.faults) {
    band = {band.label, band.begin, band.begin, {}, true};
  }
  if (has_outage) {
    live.users = {.affected = 1, .total = 1, .by_kind = {{{1, 1}}}, .bad_times = {{6s, 14s}}};
  } else {
    live.outages.clear();
    live.rto = 0s;
  }
  return make_report(std::move(input));
}

TEST(Summary, MarksWhatAnObservedRunDidNotSeeAsPlanned) {
  const auto report = observed_recovery(true);
  const auto story = story_of(report.input.drill, report.input.live.front());
  EXPECT_EQ(story.at(1),
            "The run only observed, and saw an outage from about 5 s. Planned, but not seen: "
            "process.kill at 5 s and cluster.recover at 10 s.");
  EXPECT_EQ(story.back(), "It ended at 14 s. What ended it is unknown.");
  EXPECT_THAT(timeline_events(report.input.live.front()).front().text,
              testing::StartsWith("planned: "));
  EXPECT_THAT(to_html(report), Not(HasSubstr("simulator only")));
}

TEST(Summary, ClaimsNoFaultIfAnObservedRunSawNoOutage) {
  const auto report = observed_recovery(false);
  EXPECT_THAT(story_of(report.input.drill, report.input.live.front()).at(1),
              HasSubstr("saw no outage"));
}

std::vector<std::string> head_of(ReportInput input) {
  const auto read_back = report_from_json(to_json(make_report(std::move(input)))).value();
  std::vector<std::string> lines;
  for (const auto& [name, text] : key_facts(read_back)) {
    lines.push_back(std::string(name) + ": " + text);
  }
  return lines;
}

TEST(Summary, BeginsWithClusterDateRtoAndRpo) {
  auto input = runs_that_recover_after(9s);
  input.live = observed_late(12s).live;
  input.cluster = "staging";
  input.date = "2027-01-08T10:00:00Z";
  input.drill.objectives.rpo_events = 0;
  input.live.front().lost_events.resize(1);
  EXPECT_THAT(head_of(input),
              ElementsAre("Cluster: staging", "Date: 2027-01-08T10:00:00Z",
                          "RTO: measured 12 s; predicted 9 s (worst seed); objective at most 10 s",
                          "RPO: measured 1 lost change; predicted 0 lost changes (worst seed); "
                          "objective at most 0"));
}

TEST(Summary, GivesTheRtoAtThePercentileThatIsJudged) {
  auto input = runs_that_recover_after(9s);
  input.drill.objectives.percentile = 50;
  input.runs.back().rto.reset();
  EXPECT_THAT(head_of(input), ElementsAre("Cluster: simulated, in us and eu",
                                          "RTO: predicted 9 s (P50); objective at most 10 s",
                                          testing::EndsWith("no objective")));
}

TEST(Summary, ClaimsNeitherRtoNorRpoOfAnAbortedRun) {
  auto input = runs_that_recover_after(9s);
  input.live = {input.runs.front()};
  input.live.front().aborted = "interrupted";
  EXPECT_THAT(head_of(input), ElementsAre(testing::StartsWith("RTO: not measured live"),
                                          testing::StartsWith("RPO: not measured live")));
}

TEST(Summary, TellsTheMeasuredRecoveryFromThePredictedOne) {
  auto input = runs_that_recover_after(15s);
  input.live = observed_late(12s).live;
  EXPECT_THAT(failed_probes(make_report(input)).at(0).text,
              HasSubstr("after 12 s live, and it recovered after 15 s in the simulator"));
}

TEST(Summary, NamesTheUsersOfTheLongestWaits) {
  const auto lines = users_lines(make_report(observed_late(12s)));
  ASSERT_EQ(lines.size(), 2U);
  EXPECT_EQ(lines[0].run, "live run 1");
  EXPECT_EQ(lines[0].text, "7 of 9 users were affected, and waited up to 6 s (median 4 s)");
  EXPECT_EQ(lines[1].run, "seed 2, the longest wait among 3 runs");
  EXPECT_EQ(lines[1].text, "1 of 4 users was affected, and waited up to 1.5 s");
}

TEST(Summary, SaysWhoWaitedLongestAndWhichSeedsAffectedMost) {
  auto input = runs_that_recover_after(5s);
  input.runs[0].users = {17, 415, 0, 2s, 2s, {{{1, 15}, {0, 3}, {16, 397}}}};
  input.runs[1].users = {8,
                         418,
                         0,
                         4s,
                         2s,
                         {{{2, 15}, {0, 3}, {6, 400}}},
                         NamedWait{"client/7", Wait::Kind::page, "home/2", 31s}};
  input.runs[2].users.reset();
  const auto line = users_lines(report_from_json(to_json(make_report(input))).value()).at(0);
  EXPECT_EQ(line.text,
            "2 of 15 clients, 0 of 3 screens and 6 of 400 phones were affected, and waited up to 4 "
            "s (median 2 s)");
  EXPECT_THAT(
      line.details,
      testing::ElementsAre(
          "The longest wait began at 31 s, when client/7 waited for a page from home/2.",
          "The most affected in any run: 2 of 15 clients (seed 2) and 16 of 397 phones (seed 1)."));
}

TEST(Summary, FeaturesTheSeedThatMissesTheWaitByMost) {
  auto input = runs_that_recover_after(5s);
  input.drill.objectives.longest_wait = 3s;
  for (auto& run : input.runs) {
    run.users = {1, 4, 0, 4s, 4s};
  }
  input.runs[0].rto = 6s;
  input.runs[1].users = {1, 4, 0, 7s, 7s};
  EXPECT_EQ(make_report(input).worst_run().seed, 2U);
}

TEST(Summary, DrawsTheFailedLiveRunFirstAndOnce) {
  const auto report = make_report(observed_late(12s));
  const auto page = to_html(report);
  std::size_t at = 0;
  for (const auto* text : {"7 of 9 users", "<h2>What failed", "Timeline of live run 1", "15.6 %",
                           "<svg", "<h2>Steady state, as predicted"}) {
    at = page.find(text, at);
    ASSERT_NE(at, std::string::npos) << text;
  }
  EXPECT_EQ(page.find("out of bound 14 s"), page.rfind("out of bound 14 s"));
  EXPECT_EQ(to_html(report_from_json(to_json(report)).value()), page);
}

TEST(Summary, JudgesTheLongestWait) {
  auto input = observed_late(9s);
  input.drill.objectives.longest_wait = 1500ms;
  EXPECT_THAT(failures_of(input.drill, input.runs[0]),
              ElementsAre("longest_wait was never measured"));
  EXPECT_THAT(failures_of(input.drill, input.runs[1]), ElementsAre());
  EXPECT_THAT(failures_of(input.drill, input.live[0]),
              ElementsAre("a user waited longer than the objective"));
  EXPECT_TRUE(is_at_worst_slow(input.drill, input.live[0]));
}

TEST(Summary, DoesNotSayThatAnUnmeasuredObjectiveHeld) {
  auto input = runs_that_recover_after(9s);
  input.drill.objectives.longest_wait = 1500ms;
  const auto report = nlohmann::json::parse(to_json(make_report(input)));
  const auto& wait = report.at("objectives").back();
  ASSERT_EQ(wait.at("name"), "longest_wait");
  EXPECT_TRUE(wait.at("held").is_null());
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
