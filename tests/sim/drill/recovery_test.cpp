#include "sim/drill/recovery.hpp"

#include <gtest/gtest.h>

namespace hearth::drill {
namespace {

using namespace std::chrono_literals;

/// A fault after 10 s, and one sample a second: bad in [bad_from, bad_until).
RunOutcome judged(Millis bad_from, Millis bad_until, Millis end = 60s) {
  Drill drill;
  Fault fault;
  fault.at = 10s;
  fault.lasts = 5s;
  fault.action = KillProcess{};
  drill.method = {fault};
  drill.steady_state = {{"browse.success_ratio", Side::at_least, 0.9, 4s}};
  drill.objectives.hold = 5s;
  Sampled sampled;
  sampled.end = end;
  for (Millis at = 1s; at <= end; at += 1s) {
    const bool bad = at >= bad_from && at < bad_until;
    sampled.by_probe["browse.success_ratio"].push_back({at, bad ? 0.0 : 1.0});
    const auto read = [bad](const SteadyState&) { return Reading::of_total(bad ? 0 : 1); };
    watch_bounds(drill, at, read, sampled);
  }
  RunOutcome outcome;
  judge_recovery(drill, std::move(sampled), outcome);
  return outcome;
}

TEST(RecoveryFigures, RunsFromTheFirstFaultToTheLastBadObservation) {
  const auto outcome = judged(12s, 22s);
  EXPECT_EQ(outcome.rto, Millis(11s));
  EXPECT_EQ(outcome.rto_from_detection, Millis(9s));
  ASSERT_EQ(outcome.phases.size(), 2U);
  EXPECT_EQ(outcome.phases[1].end, Millis(21s));
}

TEST(RecoveryFigures, AfterBeginsWhenTheWindowHasForgottenTheOutage) {
  Drill drill;
  drill.method = {{10s, 5s, 0s, 1, KillProcess{}}};
  drill.steady_state = {{"browse.success_ratio", Side::at_least, 0.9, 4s}};
  Sampled sampled;
  sampled.end = 60s;
  sampled.breaches[0] = {11s, 15s, true};
  sampled.by_probe["browse.success_ratio"] = {{9s, 1}, {14s, 0}, {17s, 0.5}, {20s, 1}};
  RunOutcome outcome;
  judge_recovery(drill, sampled, outcome);
  EXPECT_EQ(outcome.probes.at(0).during, 0.25);
  EXPECT_EQ(outcome.probes.at(0).after, 1);
}

TEST(RecoveryFigures, IsNoneWhereABoundWasHeldAgainstNothing) {
  Drill drill;
  drill.steady_state = {{"browse.success_ratio", Side::at_least, 0.9, 4s}};
  RunOutcome outcome;
  EXPECT_EQ(failures_of(drill, outcome),
            std::vector<std::string>{"browse.success_ratio was never measured"});
  outcome.not_measured = {"browse.success_ratio"};
  EXPECT_EQ(verdict_of(drill, outcome), Verdict::held) << "live, it cannot be seen";
}

TEST(RecoveryFigures, CountsForNothingWhereTwoRunsOfASeedDiffer) {
  RunOutcome outcome;
  outcome.diverged = "the runs part at ...";
  EXPECT_EQ(verdict_of({}, outcome), Verdict::failed);
  const auto read = outcome_from_json(to_json(outcome));
  ASSERT_TRUE(read) << read.error().detail;
  EXPECT_EQ(read.value().diverged, outcome.diverged);
}

TEST(RecoveryFigures, TellsHowMuchLongerCommandsTookThanBeforeTheFirstFault) {
  Drill drill;
  drill.method = {{10s, 5s, 0s, 1, KillProcess{}}};
  Sampled sampled;
  sampled.end = 60s;
  sampled.by_probe["directory.commit_p99"] = {{8s, 90}, {9s, 50}, {11s, 20}, {12s, 640}, {13s, 30}};
  RunOutcome outcome;
  judge_recovery(drill, sampled, outcome);
  EXPECT_EQ(outcome.commands_delay, Millis(550));
  EXPECT_EQ(outcome_from_json(to_json(outcome)).value().commands_delay, Millis(550));
  sampled.by_probe.clear();
  judge_recovery(drill, sampled, outcome);
  EXPECT_FALSE(outcome.commands_delay);
}

TEST(RecoveryFigures, TakesNoTimeWhereNobodyNoticed) {
  const auto outcome = judged(0s, 0s);
  EXPECT_EQ(outcome.rto, Millis(0));
  EXPECT_EQ(outcome.rto_from_detection, Millis(0));
}

TEST(RecoveryFigures, DoesNotCountWhatWasBadBeforeTheFault) {
  EXPECT_EQ(judged(1s, 10s).rto, Millis(0));
}

TEST(RecoveryFigures, NeverCameWhereTooLittleIsLeftToHold) {
  EXPECT_TRUE(judged(12s, 56s, 60s).rto);
  EXPECT_FALSE(judged(12s, 57s, 60s).rto);
  EXPECT_FALSE(judged(12s, 90s, 60s).rto_from_detection);
}

TEST(RecoveryFigures, SplitsEveryProbeWhereTheFaultCameAndWhereItWasOver) {
  const auto outcome = judged(12s, 22s);
  ASSERT_EQ(outcome.probes.size(), 1U);
  EXPECT_EQ(outcome.probes[0].before, 1);
  EXPECT_EQ(outcome.probes[0].during, 5.0 / 15);  // Bad at 12 to 21, of 10 to 24.
  EXPECT_EQ(outcome.probes[0].after, 1);
}

}  // namespace
}  // namespace hearth::drill
