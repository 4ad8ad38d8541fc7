// Negative controls in drill files, and the objectives that span the faults or the seeds.

#include "sim/drill/control.hpp"

#include "sim/drill/probe_meter.hpp"
#include "sim/drill/recovery.hpp"
#include "sim/drill/report.hpp"
#include "sim/drill/summary.hpp"
#include "sim/drill/warnings.hpp"
#include "sim/drill/writer.hpp"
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
using testing::IsEmpty;

ParsedDrill relay_drill(const std::string& rest) {
  return parse_drill(small_drill(R"([workload]
commands_per_s = 1
[[method]]
at = "10s"
fault = "process.kill"
nodes = ["eu/super-peer/2"]
for = "100s"
[objectives]
rto = "5s"
)" + rest),
                     "t.toml");
}

ParsedDrill with_control(const std::string& rest) {
  return relay_drill("[control]\nsays = \"Less.\"\nfails = \"browse.success_ratio\"\n" + rest);
}

std::string killing_all_at(const std::string& time) {
  return "[[control.also]]\nfault = \"process.kill\"\nrole = \"super-peer\"\nat = \"" + time +
         "\"\n";
}

TEST(DrillControl, ChangesWhatItNamesAndKeepsWhatIsJudged) {
  const auto parsed = with_control("without = [\"syncs\"]\n[control.topology]\nhomes = 2\n" +
                                   killing_all_at("10s"));
  ASSERT_THAT(parsed.problems, IsEmpty());
  const auto control = control_of(parsed.drill);
  EXPECT_EQ(control.topology.homes, 2U);
  EXPECT_EQ(control.topology.clients, 4U);
  EXPECT_EQ(control.method.size(), 2U);
  EXPECT_THAT(control.sim.without, ElementsAre("syncs"));
  EXPECT_EQ(control.tolerance, Tolerance::beyond);
  EXPECT_EQ(control.objectives, parsed.drill.objectives);
  EXPECT_EQ(parse_drill(to_toml(parsed.drill), "").drill, parsed.drill);
  EXPECT_EQ(parse_drill(to_toml(control), "").drill, control);
}

TEST(DrillControl, IsRefusedWhereItWouldFailForNoGoodReason) {
  for (const auto& [text, problem] : {
           std::pair<std::string, std::string>{"", "takes nothing away"},
           {"[control.topology]\nhomes = 3\n", "takes nothing away"},
           {"without = [\"sync\"]\n", "did you mean \"syncs\""},
           {"[control.topology]\nregions = [\"us\"]\n", "t.toml:21:2: in the control, "},
           {"without = [\"syncs\"]\n[control.objectives]\nrto = \"1s\"\n", "objectives"},
           {killing_all_at("9s"), "must not be before 10s"},
       }) {
    EXPECT_THAT(with_control(text).problems, testing::Contains(HasSubstr(problem))) << text;
  }
  EXPECT_THAT(relay_drill("[control]\nsays = \"x\"\nfails = \"browse.p99\"\nwithout = [\"syncs\"]")
                  .problems,
              ElementsAre(HasSubstr("the drill judges no \"browse.p99\"")));
}

RunOutcome recovered_after(std::optional<Millis> time) {
  RunOutcome run;
  run.rto = time;
  run.probes.push_back({"browse.success_ratio", {}, 1, 0, 1});
  run.outages.push_back(
      {"browse.success_ratio", 0, 11s, time ? std::optional(10s + *time) : std::nullopt});
  return run;
}

TEST(DrillControl, CountsAProbeOnlyIfTheFaultMadeItLate) {
  const auto drill = relay_drill("").drill;
  EXPECT_FALSE(fails_by(drill, recovered_after(5s), "browse.success_ratio"));
  auto late = recovered_after(6s);
  EXPECT_TRUE(fails_by(drill, late, "browse.success_ratio"));
  EXPECT_FALSE(fails_by(drill, late, "P5"));
  late.probes.front().before = 0.5;
  EXPECT_FALSE(fails_by(drill, late, "browse.success_ratio"));
}

TEST(DrillObjectives, AFaultThatRedundancyShouldMaskMustOutlastTheRto) {
  auto drill = relay_drill("").drill;
  EXPECT_EQ(why_rto_is_too_long(drill), "");
  drill.objectives.rto = 100s;
  EXPECT_THAT(why_rto_is_too_long(drill), HasSubstr("without any failover"));
  std::get<KillProcess>(drill.method.front().action).nodes.names = {"home/1"};
  EXPECT_EQ(why_rto_is_too_long(drill), "");
}

TEST(DrillObjectives, CommandsAreJudgedOverTheWholeFault) {
  const auto drill = relay_drill("commands_success_ratio = 0.99\n").drill;
  ProbeMeter meter;
  Sampled sampled;
  for (std::uint64_t second = 0; second <= 130; ++second) {
    const Millis at(1000 * second + 500);
    const Wait wait{Wait::Kind::command, 0, second};
    const bool is_late = second == 5 || second == 20 || second == 21 || second == 120;
    meter.began(wait, Instant{at});
    meter.ended(wait, Instant{at}, is_late ? 2s : 1s);
    const auto read = [&meter, at](const SteadyState& bound) {
      return meter.read(bound.probe, Instant{at + 500ms}, bound.window);
    };
    watch_bounds(drill, at + 500ms, read, sampled);
  }
  RunOutcome outcome;
  judge_recovery(drill, sampled, outcome);
  EXPECT_EQ(outcome.commands_success_ratio, 0.98);
  EXPECT_TRUE(fails_by(drill, outcome, "commands_success_ratio"));
  EXPECT_EQ(outcome_from_json(to_json(outcome)).value().commands_success_ratio, 0.98);
}

TEST(DrillObjectives, ADelayOfCommandsMustBeMeasuredAndWithinItsBound) {
  const auto drill = relay_drill("commands_delay = \"2s\"\n").drill;
  auto run = recovered_after(1s);
  EXPECT_THAT(failures_of(drill, run), ElementsAre("commands_delay was never measured"));
  run.commands_delay = 2s;
  EXPECT_THAT(failures_of(drill, run), IsEmpty());
  run.commands_delay = 2001ms;
  EXPECT_THAT(failures_of(drill, run), ElementsAre(HasSubstr("a command was delayed")));
}

TEST(DrillObjectives, APercentileExcusesOnlySlowSeeds) {
  const auto report_of = [](const std::string& key, std::vector<RunOutcome> runs, std::size_t all) {
    ReportInput input;
    input.drill = relay_drill(key).drill;
    input.runs = std::move(runs);
    input.runs.resize(all, recovered_after(1s));
    return make_report(std::move(input));
  };
  const auto slow = recovered_after(9s);
  auto broken = recovered_after(1s);
  broken.violations.push_back({"P1", 1s, "world", "lost"});
  const std::string p95 = "percentile = 95\n";
  EXPECT_EQ(report_of(p95, {slow}, 20).verdict, Verdict::held);
  EXPECT_EQ(tally_text(report_of(p95, {slow}, 20)), "19 of 20 seeds (times are judged at P95)");
  EXPECT_EQ(report_of("", {slow}, 20).verdict, Verdict::failed);
  EXPECT_EQ(report_of(p95, {slow}, 19).verdict, Verdict::failed);
  EXPECT_EQ(report_of(p95, {slow, slow}, 20).verdict, Verdict::failed);
  EXPECT_EQ(report_of(p95, {broken}, 20).verdict, Verdict::failed);
  EXPECT_EQ(report_of(p95, {recovered_after(std::nullopt)}, 20).verdict, Verdict::failed);
}

TEST(DrillControl, SaysWhatToWriteForAFailureThatIsNotJudged) {
  const auto control = [](const std::string& fails) {
    return "[control]\nsays = \"x\"\nwithout = [\"syncs\"]\nfails = \"" + fails + "\"\n";
  };
  EXPECT_THAT(relay_drill(control("rto")).problems,
              ElementsAre(HasSubstr(R"(such as "browse.success_ratio")")));
  EXPECT_THAT(relay_drill(control("rpo_events")).problems,
              ElementsAre(HasSubstr("set it in [objectives]")));
  EXPECT_THAT(parse_drill(small_drill(control("browse.success_ratio")), "t.toml").problems,
              ElementsAre(HasSubstr(R"(by missing "rto", so set that in [objectives])")));
}

TEST(DrillWarnings, NameBoundsThatTestNothing) {
  auto drill = relay_drill("").drill;
  drill.workload.browse_per_s = 1;
  drill.workload.streams = 1;
  const auto of_bound = [&drill](const char* probe, Side side, double bound) {
    drill.steady_state = {{probe, side, bound, 10s}};
    return warnings_of(drill);
  };
  EXPECT_THAT(of_bound("browse.success_ratio", Side::at_least, 0.99), IsEmpty());
  EXPECT_THAT(of_bound("stream.rebuffer_ratio", Side::at_most, 0), IsEmpty());
  EXPECT_THAT(of_bound("browse.success_ratio", Side::at_least, 0),
              ElementsAre(HasSubstr("always keeps")));
  EXPECT_THAT(of_bound("stream.rebuffer_ratio", Side::at_most, 1),
              ElementsAre(HasSubstr("always keeps")));
  EXPECT_THAT(of_bound("browse.success_ratio", Side::at_most, 0.5),
              ElementsAre(HasSubstr(R"(write "at_least")")));
  EXPECT_THAT(of_bound("browse.p99", Side::at_least, 100),
              ElementsAre(HasSubstr(R"(write "at_most")")));
  EXPECT_THAT(of_bound("edge.success_ratio", Side::at_least, 0.99),
              ElementsAre(HasSubstr("add browsers_per_s")));
  drill.workload.browsers_per_s = 1;
  EXPECT_THAT(of_bound("edge.success_ratio", Side::at_least, 0.99), IsEmpty());
}

TEST(DrillWarnings, NameAnObjectiveForCommandsThatTestsNothing) {
  auto drill = relay_drill("").drill;
  drill.steady_state = {};
  const auto of_objective = [&drill](double ratio, double commands_per_s) {
    drill.objectives.commands_success_ratio = ratio;
    drill.workload.commands_per_s = commands_per_s;
    return warnings_of(drill);
  };
  EXPECT_THAT(of_objective(0.99, 1), IsEmpty());
  EXPECT_THAT(of_objective(0.99, 0), ElementsAre(HasSubstr("add commands_per_s")));
  EXPECT_THAT(of_objective(0, 1), ElementsAre(HasSubstr("always holds")));
}

TEST(DrillTimeline, GivesOneLineForAViolation) {
  RunOutcome run;
  run.violations = {{"P2", 1s, "accounts", "no order explains it\n  enrol -> done"}};
  EXPECT_EQ(timeline_events(run).at(0).text, "P2 broken, accounts: no order explains it");
  run.violations = {{"no error lines", 1s, "home/1", "stopped"}};
  EXPECT_EQ(timeline_events(run).at(0).text, "a process stopped with an error, home/1: stopped");
}

}  // namespace
}  // namespace hearth::drill
