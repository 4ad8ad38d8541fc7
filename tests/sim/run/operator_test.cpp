// What the operator's tools show in the simulator, and verdicts that depend on its models.

#include "sim/drill/parser.hpp"
#include "sim/drill/story.hpp"
#include "sim/run/drill_run.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <string>

namespace hearth::sim {
namespace {

using namespace std::chrono_literals;
using testing::Contains;
using testing::HasSubstr;
using testing::IsEmpty;

struct Watched {
  drill::Drill drill;
  drill::RunOutcome run;

  [[nodiscard]] std::vector<std::string> lines_of(std::string_view check) const {
    std::vector<std::string> lines;
    for (const auto& finding : run.findings.value_or(std::vector<drill::Finding>{})) {
      if (check.empty() || health::info_of(finding.check).name == check) {
        lines.push_back(finding.line());
      }
    }
    return lines;
  }
  [[nodiscard]] std::string story() const {
    return fmt::to_string(fmt::join(drill::story_of(drill, run), "\n"));
  }
  [[nodiscard]] std::vector<std::string> failures() const { return failures_of(drill, run); }
};

/// `faults` are inline tables. `rest` continues the workload.
Watched watch(const std::string& faults, const std::string& rest = "browse_per_s = 4") {
  const auto parsed = drill::parse_drill(fmt::format(R"(drill = "watched"
says = "Something goes wrong."
tolerance = "beyond"
method = [{}]
verify.converge_within = "10s"
topology = {{ regions = ["us", "eu", "ap"], homes = 6, clients = 6 }}
[workload]
{})",
                                                     faults, rest),
                                         "f");
  EXPECT_THAT(parsed.problems, IsEmpty());
  return {parsed.drill, run_drill(parsed.drill, 1).outcome};
}

TEST(OperatorsTools, ShowNothingWhileAllIsWell) {
  const auto calm = watch(R"({ at = "20s", fault = "all.heal" })",
                          "browse_per_s = 4\ncommands_per_s = 2\nbrowsers_per_s = 4");
  EXPECT_THAT(calm.lines_of(""), IsEmpty());
  EXPECT_EQ(calm.run.unnoticed, 0ms);
}

TEST(OperatorsTools, NameThePermitWhenNoPhoneCanPlay) {
  const auto struck =
      watch(R"({ at = "5s", fault = "node_list.wrong", nodes = ["us/directory/1"], for = "20s" })",
            "browsers_per_s = 4");
  EXPECT_THAT(struck.story(), HasSubstr("the servers refuse the permit"));
}

TEST(OperatorsTools, NameWhatServersSeeOnlyAsASymptom) {
  const auto shut_out = watch(
      R"({ at = "5s", fault = "link.partition", from = "home", to = "super-peer", for = "30s" })");
  EXPECT_THAT(shut_out.lines_of("homes"), Contains(HasSubstr("most of the 6 homes")));
}

TEST(OperatorsTools, NameTheDisksWhenAllDirectoriesStall) {
  const auto stalled = watch(
      R"({ at = "5s", fault = "disk.stall", role = "directory", at_most = "2s", for = "20s" })",
      "commands_per_s = 2");
  EXPECT_THAT(stalled.story(), HasSubstr("look at the disk"));
}

TEST(OperatorsTools, TakeAPausedServerForSilentAndNameAWrongClock) {
  const auto both =
      watch(R"({ at = "5s", fault = "process.pause", nodes = ["eu/super-peer/1"], for = "9s" },
      { at = "5s", fault = "clock.offset", nodes = ["ap/super-peer/1"], by = "2s", for = "9s" })");
  EXPECT_THAT(both.lines_of("up"), testing::ElementsAre(testing::StartsWith("eu/super-peer/1: ")));
  EXPECT_THAT(both.lines_of("clock"),
              testing::ElementsAre(testing::StartsWith("ap/super-peer/1: ")));
}

TEST(Verdicts, AllowTheLossOfASpoolWithItsDisk) {
  const auto lost = watch(R"({ at = "5s", fault = "store.outage", for = "30s" },
      { at = "20s", fault = "disk.wipe", nodes = ["eu/directory/1"] },
      { at = "25s", fault = "node.replace", nodes = ["eu/directory/1"] })");
  EXPECT_THAT(lost.failures(), IsEmpty());
}

TEST(Verdicts, FailPoisonedDirectoriesAndSayWhy) {
  const auto poisoned = watch(R"({ at = "5s", fault = "event.poison", role = "directory" })");
  EXPECT_THAT(poisoned.failures(), Contains("promise P1 broken"));
  EXPECT_THAT(poisoned.story(), HasSubstr("its log says: log_corrupt"));
}

TEST(Verdicts, LetSuperPeersRelayOnFullDisksThatTheCheckNames) {
  const auto full = watch(R"({ at = "5s", fault = "disk.full", role = "super-peer", for = "40s" })",
                          "streams = { count = 4, rate_mbit = 0.5 }");
  EXPECT_THAT(full.lines_of("up"), IsEmpty());
  EXPECT_THAT(full.lines_of("disk"), testing::SizeIs(1));
  EXPECT_THAT(full.failures(), IsEmpty());
}

TEST(Surges, MultiplyOnlyTheirRegionsLoadWhileTheyLast) {
  const auto surged =
      watch(R"({ at = "0s", fault = "load.surge", homes = "eu", factor = 7, for = "20s" })",
            "browsers_per_s = 15");
  // For 40 s there are 15 a second, and for 20 s six times a third of that on top.
  EXPECT_NEAR(static_cast<double>(surged.run.counters.at("browsers served")), 600 + 600, 120);
}

TEST(FailingExports, AreShownAndARestoreLacksWhatCameSince) {
  const auto restore_after = [](const std::string& fault) {
    return watch(fault + R"({ at = "30s", fault = "disk.wipe", role = "directory" },
        { at = "31s", fault = "cluster.restore" })",
                 "commands_per_s = 2\n[sim]\nexport_every = \"4s\"");
  };
  const auto failing = restore_after(R"({ at = "5s", fault = "export.fail" },)");
  EXPECT_THAT(failing.lines_of("export"), Contains(HasSubstr("the last export failed")));
  EXPECT_EQ(failing.run.counters.at("exports"), 2U);
  const auto* const missing = "changes missing after the recovery";
  EXPECT_GT(failing.run.counters.at(missing), 2 * restore_after("").run.counters[missing]);
}

TEST(Backbone, WhenCutStopsCommandsButNotPages) {
  const auto cut = watch(R"({ at = "5s", fault = "link.partition", backbone = true, for = "15s" })",
                         "browse_per_s = 4\ncommands_per_s = 2");
  EXPECT_THAT(cut.lines_of("quorum"), testing::Not(IsEmpty()));
  EXPECT_THAT(cut.lines_of("up"), IsEmpty());
  EXPECT_EQ(cut.run.users.value_or(drill::Users{}).longest.value_or(drill::NamedWait{}).kind,
            drill::Wait::Kind::command);
}

}  // namespace
}  // namespace hearth::sim
