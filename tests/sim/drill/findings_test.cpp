// The rule that users never suffer while all is green, and the sentences that tell of a run.

#include "sim/drill/findings.hpp"

#include "sim/drill/story.hpp"
#include "sim/drill/warnings.hpp"
#include "sim/drill/words.hpp"
#include "tests/sim/drill/drill_texts.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <bitset>
#include <random>

namespace hearth::drill {
namespace {

using namespace std::chrono_literals;
using health::Check;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

Drill drill_that_strikes(const std::string& fault, const std::string& objectives = {}) {
  const auto parsed = parse_drill(small_drill("[[method]]\nat = \"10s\"\nfor = \"100s\"\n" + fault +
                                              "\n[objectives]\n" + objectives),
                                  "f");
  EXPECT_THAT(parsed.problems, IsEmpty());
  return parsed.drill;
}

constexpr const char* server_dies = "fault = \"process.kill\"\nnodes = [\"us/super-peer/1\"]";

TEST(ServedBadly, IsTheTimeInWhichAnybodyWaitsPastTheDeadline) {
  for (unsigned seed = 1; seed <= 200; ++seed) {
    std::mt19937 chance(seed);
    UserWaits waits;
    waits.count_from(Instant{});
    std::bitset<400> is_bad;
    for (auto left = chance() % 30; left > 0; --left) {
      const auto since = chance() % 350;
      const auto until = since + (chance() % 40);
      waits.waited({Wait::Kind::page, chance() % 3, 0},
                   {Instant{} + Millis(since), Instant{} + Millis(until)}, 10ms);
      for (auto at = since + 10; at < until; ++at) {
        is_bad.set(at);
      }
    }
    EXPECT_EQ(waits.sum(Instant{} + 1s, {}).served_badly, Millis(is_bad.count())) << seed;
  }
}

TEST(ServedBadly, LeavesOutTheQuietTimeBetweenTwoBlipsAndALeap) {
  UserWaits waits;
  waits.count_from(Instant{});
  waits.waited({}, {Instant{} + 5s, Instant{} + 6200ms}, 1s);
  waits.leapt(24h);
  waits.waited({}, {Instant{} + 24h + 50s, Instant{} + 24h + 51200ms}, 1s);
  const auto users = waits.sum(Instant{} + 25h, Instant{} + 24h);
  EXPECT_EQ(users.served_badly, 400ms);
  EXPECT_THAT(users.bad_times, ElementsAre(Period{6s, 6200ms}, Period{51s, 51200ms}));
}

TEST(Unnoticed, IsTheBadTimeThatNoNewFindingCovers) {
  const auto drill = drill_that_strikes(server_dies);
  for (unsigned seed = 1; seed <= 200; ++seed) {
    std::mt19937 chance(seed);
    std::bitset<300> is_unnoticed;
    std::vector<Period> bad_times;
    for (std::size_t at = 10; at < 200; at += 1 + (chance() % 9)) {
      bad_times.push_back({std::chrono::seconds(at), {}});
      for (auto length = 1 + (chance() % 20); length > 0; --length) {
        is_unnoticed.set(at++);
      }
      bad_times.back().end = std::chrono::seconds(at);
    }
    std::vector<Finding> findings;
    for (auto left = chance() % 6; left > 0; --left) {
      const auto begin = chance() % 200;
      const auto end = begin + (chance() % 60);
      findings.push_back(
          {Check::up, "", {}, std::chrono::seconds(begin), std::chrono::seconds(end)});
      for (auto at = begin; begin >= 10 && at < end; ++at) {
        is_unnoticed.reset(at);
      }
    }
    EXPECT_EQ(unnoticed_time(drill, bad_times, findings),
              std::chrono::seconds(is_unnoticed.count()))
        << seed;
  }
}

TEST(Unnoticed, ExcusesOnlyHouseholdsAndWhatNoServerSees) {
  const auto unnoticed_under = [](const std::string& fault) {
    return unnoticed_time(drill_that_strikes(fault), {{10s, 200s}}, {});
  };
  EXPECT_EQ(unnoticed_under(server_dies), 190s);
  EXPECT_EQ(unnoticed_under("fault = \"link.latency\"\nadd = \"1s\""), 190s);
  EXPECT_EQ(unnoticed_under("fault = \"process.kill\"\nnodes = [\"home/1\"]"), 60s)
      << "until 30 s after its end";
  EXPECT_EQ(unnoticed_under("fault = \"relay.tamper\"\nhow = \"flip\"\ncount = 1"), 60s);
}

RunOutcome run_that_suffers(const Drill& drill, Period period) {
  RunOutcome run;
  run.probes.push_back({"browse.success_ratio", {}, 1, 1, 1});
  run.faults = planned_bands(drill.method);
  run.users = {.affected = 2,
               .total = 4,
               .longest_wait = 9s,
               .by_kind = {{{2, 4}}},
               .served_badly = period.length(),
               .bad_times = {period}};
  run.findings.emplace();
  run.unnoticed = period.length();
  return run;
}

TEST(Unnoticed, FailsOnlyADrillThatAsksButIsAlwaysTold) {
  const auto patient = drill_that_strikes(server_dies);
  const auto run = run_that_suffers(patient, {11s, 80s});
  EXPECT_THAT(failures_of(patient, run), IsEmpty());
  EXPECT_THAT(story_of(patient, run).at(3),
              HasSubstr("suffered for 1 min 9 s while all was green"));
  const auto strict = drill_that_strikes(server_dies, "unnoticed = \"1m\"\npercentile = 50");
  EXPECT_THAT(failures_of(strict, run), ElementsAre(HasSubstr("showed green")));
  EXPECT_FALSE(is_at_worst_slow(strict, run));
}

TEST(Detection, CountsOnlyFindingsThatBeginAfterTheFault) {
  const auto drill = drill_that_strikes(server_dies, "detected_within = \"5s\"");
  auto run = run_that_suffers(drill, {11s, 12s});
  run.findings = {{Check::node_list, "old", {}, 0s, 100s}};
  EXPECT_THAT(failures_of(drill, run), ElementsAre("no check showed the fault in time"));
  run.findings = {{Check::node_list, "old", {}, 0s, 100s}, {Check::up, "new", {}, 15s, 100s}};
  EXPECT_THAT(failures_of(drill, run), IsEmpty());
  run.findings.reset();
  EXPECT_THAT(failures_of(drill, run), IsEmpty()) << "a live run records none";
}

TEST(Story, NamesTheCauseBeforeItsEffects) {
  const auto drill = drill_that_strikes(server_dies);
  auto run = run_that_suffers(drill, {11s, 20s});
  run.findings = {{Check::requests, "many fail", {"us/edge/1"}, 12s, 30s},
                  {Check::up, "no answer", {"us/super-peer/1"}, 13s, 140s}};
  run.server_samples = {{.at = 0s, .server = "eu/super-peer/1", .homes = 1},
                        {.at = 19s, .server = "eu/super-peer/1", .homes = 3}};
  EXPECT_THAT(
      story_of(drill, run),
      ElementsAre(
          testing::StartsWith("The run held"), "At 10 s, us/super-peer/1 died, for 1 min 40 s.",
          "2 of 4 clients were served badly, for 9 s in all between 11 s and 20 s. The "
          "longest wait was 9 s.",
          "The operator's tools showed the first finding at 12 s. Whether an alert would have "
          "woken anybody was not checked, which takes --alerts and promtool.",
          "- From 13 s, us/super-peer/1: no answer.", "- From 12 s, us/edge/1: many fail.",
          "It ended at 20 s. By 19 s, homes had begun to move to other super-peers."));
}

TEST(Story, SaysUnknownWhereTheRecordsDoNotTell) {
  const auto drill = drill_that_strikes(server_dies);
  auto run = run_that_suffers(drill, {11s, 20s});
  run.findings.reset();
  EXPECT_THAT(story_of(drill, run).at(3), HasSubstr("is unknown"));
  EXPECT_EQ(story_of(drill, run).back(), "It ended at 20 s. What ended it is unknown.");
  EXPECT_EQ(story_of(drill, run_that_suffers(drill, {11s, 112s})).back(),
            "It ended at 1 min 52 s, after the fault process.kill had ended at 1 min 50 s.");
}

TEST(Story, CreditsNoFaultThatEndedAfterTheWaiting) {
  const auto drill = drill_that_strikes(server_dies);
  EXPECT_EQ(story_of(drill, run_that_suffers(drill, {11s, 109800ms})).back(),
            "It ended at 1 min 49 s. What ended it is unknown.");
}

TEST(Story, CreditsNoFailoverThatBeganLongBeforeTheEnd) {
  const auto drill = drill_that_strikes(server_dies);
  auto run = run_that_suffers(drill, {11s, 90s});
  run.server_samples = {{.at = 0s, .server = "eu/edge/1"},
                        {.at = 14s, .server = "eu/edge/1", .is_out_of_dns = true},
                        {.at = 80s, .server = "eu/edge/1"}};
  EXPECT_EQ(story_of(drill, run).back(), "It ended at 1 min 30 s. What ended it is unknown.");
}

TEST(Story, QuotesADeadRegionBeforeWhatStayedBrokenAndGroupsDigits) {
  const auto drill = drill_that_strikes(server_dies);
  auto run = run_that_suffers(drill, {11s, 20s});
  run.users->by_kind[0] = {11'700, 1'500'000};
  run.waiting_for = {"home/1 has no super-peer"};
  run.findings = {{Check::overload, "busy", {"eu/super-peer/1"}, 12s, duration_of(drill)},
                  {Check::capacity, "full", {"eu/super-peer/1"}, 12s, duration_of(drill)},
                  {Check::sessions, "crowded", {"eu/super-peer/1"}, 12s, duration_of(drill)},
                  {Check::region, "nobody answers", {"region us"}, 11s, 110s}};
  const auto story = story_of(drill, run);
  EXPECT_THAT(story.at(2), testing::StartsWith("11,700 of 1,500,000 clients"));
  EXPECT_THAT(story.at(4), HasSubstr("region us: nobody answers"));
}

TEST(Story, CreditsNoFaultWhileAnotherIsInForce) {
  const auto drill = drill_that_strikes(server_dies);
  auto run = run_that_suffers(drill, {11s, 115s});
  run.faults.push_back({run.faults.front().label, 112s, 120s});
  EXPECT_THAT(story_of(drill, run).back(), HasSubstr("What ended it is unknown"));
}

TEST(Story, CreditsNoFaultWhoseServerStaysDown) {
  const auto drill = drill_that_strikes(server_dies);
  auto run = run_that_suffers(drill, {11s, 115s});
  run.server_samples = {
      {.at = 11s, .server = "us/super-peer/1", .state = ServerSample::State::down}};
  EXPECT_THAT(story_of(drill, run).back(), HasSubstr("What ended it is unknown"));
}

TEST(Story, BeginsWithTheReasonForTheVerdictAndQuotesWhatStayedBroken) {
  const auto drill = drill_that_strikes(server_dies);
  auto run = run_that_suffers(drill, {11s, 20s});
  run.waiting_for = {"us/directory/1 is down"};
  run.findings = {{Check::up, "no answer", {"us/super-peer/1"}, 11s, 20s},
                  {Check::up, "log_lost", {"us/directory/1"}, 115s, duration_of(drill)}};
  const auto story = story_of(drill, run);
  EXPECT_THAT(story.front(), testing::StartsWith("The run failed: did not converge."));
  EXPECT_THAT(story.at(4), HasSubstr("log_lost"));
}

TEST(Story, QuotesNoFindingAfterTheRepairOrAboutAServerThatIsWell) {
  const auto drill = drill_that_strikes(server_dies);
  auto run = run_that_suffers(drill, {11s, 112s});
  run.findings = {{Check::late, "innocent", {}, 12s, 50s, "eu/super-peer/1"},
                  {Check::super_peers, "struck", {}, 12s, 50s, "us/super-peer/1"},
                  {Check::clock, "afterwards", {}, 111s, 116s}};
  auto story = story_of(drill, run);
  std::erase_if(story, [](const auto& each) { return !each.starts_with(story_bullet); });
  EXPECT_THAT(story, ElementsAre(HasSubstr("struck")));
}

TEST(AlertObjectives, AreNeverHeldWithoutPromtool) {
  for (const auto* objective : {"alert_within = \"1m\"", "no_alert = true"}) {
    const auto drill = drill_that_strikes(server_dies, objective);
    const auto run = run_that_suffers(drill, {11s, 12s});
    EXPECT_THAT(failures_of(drill, run), ElementsAre(HasSubstr("not checked")));
    EXPECT_FALSE(is_at_worst_slow(drill, run));
  }
}

TEST(AlertObjectives, CountFromTheFirstFault) {
  const auto drill = drill_that_strikes(server_dies, "alert_within = \"1m\"");
  auto run = run_that_suffers(drill, {11s, 12s});
  run.alerts = {{"HearthNoEdge", 70s}};
  EXPECT_THAT(failures_of(drill, run), IsEmpty());
  for (const auto at :
       {std::optional<Millis>(71s), std::optional<Millis>(5s), std::optional<Millis>()}) {
    run.alerts = {{"HearthNoEdge", at}};
    EXPECT_THAT(failures_of(drill, run), ElementsAre("no critical alert fired in time"));
  }
}

TEST(AlertObjectives, ForbidAPendingAlertToo) {
  const auto drill = drill_that_strikes(server_dies, "no_alert = true");
  auto run = run_that_suffers(drill, {11s, 12s});
  run.alerts.emplace();
  EXPECT_THAT(failures_of(drill, run), IsEmpty());
  run.alerts = {{"HearthNoEdge", std::nullopt}};
  EXPECT_THAT(failures_of(drill, run), ElementsAre("a critical alert was pending at the end"));
  run.alerts = {{"HearthNoDirectory", 70s}, {"HearthNoEdge", std::nullopt}};
  EXPECT_THAT(failures_of(drill, run), ElementsAre("a critical alert was raised"));
}

TEST(DrillFiles, TakeDurationsWithSeveralUnitsAndFractions) {
  EXPECT_EQ(duration_from("1m30s"), 90s);
  EXPECT_EQ(duration_from("1.5s"), 1500ms);
  EXPECT_EQ(duration_from("-1h30m"), -90min);
  for (const auto* wrong :
       {"", "-", "s", "1", "1m30", "30s1m", "1s1s", "1..5s", "1e3s", "99999d"}) {
    EXPECT_EQ(duration_from(wrong), std::nullopt) << wrong;
  }
}

TEST(DrillFiles, StrikeAllServersOfARegionWithOneEntry) {
  const auto drill =
      drill_that_strikes("fault = \"process.pause\"\nrole = \"server\"\nregion = \"us\"");
  std::vector<std::string> servers;
  for (const auto& node : nodes_of(drill.topology)) {
    if (node.name.starts_with("us/")) {
      servers.push_back(node.name);
    }
  }
  EXPECT_GT(servers.size(), 1U);
  EXPECT_EQ(std::get<PauseProcess>(drill.method.front().action).nodes.names, servers);
}

TEST(DrillFiles, ListTheKeysWhereAGuessWouldMislead) {
  EXPECT_THAT(parse_drill(small_drill("[objectives]\nrpo = 0"), "f").problems,
              ElementsAre(HasSubstr("\"rpo\"; [objectives] takes rto, hold, rpo_events")));
}

TEST(DrillFiles, WarnOfADrillWithoutObjectives) {
  const auto warning = testing::Contains(HasSubstr("without an objective"));
  EXPECT_THAT(warnings_of(drill_that_strikes(server_dies)), warning);
  EXPECT_THAT(warnings_of(drill_that_strikes(server_dies, "served_badly = \"1m\"")),
              testing::Not(warning));
}

}  // namespace
}  // namespace hearth::drill
