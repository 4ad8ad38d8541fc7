#include "sim/program/seed_budget.hpp"
#include "tests/sim/program/shell.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <string>

namespace hearth::sim {
namespace {

using testing::HasSubstr;

std::string small_drill_with(const std::string& from, const std::string& to) {
  auto text = small_drill();
  return text.replace(text.find(from), from.size(), to);
}

TEST(DrillCheck, AcceptsFilesAndShippedNamesWithoutRunningThem) {
  const Shell shell;
  auto text = small_drill_with("duration = \"30s\"", "duration = \"300d\"");
  shell.write("long.toml", text.replace(text.find("for = \"2s\""), 10, "for = \"2m\""));
  const auto ran = shell.run("hearth drill check long.toml region-loss-hard");
  EXPECT_EQ(ran.exit_code, 0) << ran.err;
  EXPECT_THAT(ran.out, testing::StartsWith("long.toml: valid (1 fault, 300 days a run)\n"
                                           "region-loss-hard: valid ("));
  EXPECT_EQ(ran.err, "");
}

TEST(DrillCheck, RefusesWhatRunRefusesInTheSameWords) {
  const Shell shell;
  shell.write("typo.toml", small_drill_with("process.kill", "process.kil"));
  auto empty = small_drill_with("streams = { count = 1, rate_mbit = 1 }", "");
  shell.write("empty.toml", empty.erase(empty.find("clients = 2"), 11));
  shell.write("waits.toml", "waits_for = [\"blobs\"]\n" + small_drill());
  for (const std::string drill : {"typo.toml", "empty.toml", "none.toml", "waits.toml"}) {
    const auto checked = shell.run("hearth drill check " + drill);
    EXPECT_EQ(checked.exit_code, 2) << drill;
    EXPECT_EQ(checked.out, "");
    EXPECT_THAT(checked.err, HasSubstr(drill));
    EXPECT_EQ(checked.err, shell.run("hearth drill run " + drill).err);
  }
}

TEST(DrillCheck, ReportsEveryDrillAsJson) {
  const Shell shell;
  shell.write("typo.toml", small_drill_with("process.kill", "process.kil"));
  shell.write("idle.toml", small_drill_with("browse_per_s = 2", ""));
  const auto ran = shell.run("hearth drill check typo.toml idle.toml --json");
  EXPECT_EQ(ran.exit_code, 2);
  const auto result = nlohmann::json::parse(ran.out);
  EXPECT_EQ(result.at("valid"), false);
  const auto& drills = result.at("drills");
  EXPECT_THAT(drills.at(0).at("problems").at(0).get<std::string>(), HasSubstr("did you mean"));
  EXPECT_EQ(drills.at(1).at("valid"), true);
  EXPECT_THAT(drills.at(1).at("warnings").at(0).get<std::string>(), HasSubstr("browse_per_s"));
}

TEST(DrillCheck, WarnsOfAnRtoThatTheEndOfTheFaultMeets) {
  const Shell shell;
  shell.write("short.toml", small_drill());
  const auto ran = shell.run("hearth drill check short.toml");
  EXPECT_EQ(ran.exit_code, 0);
  EXPECT_THAT(ran.err, HasSubstr("can be met without any failover"));
  EXPECT_THAT(shell.run("hearth drill run short.toml --seeds 1").out,
              HasSubstr("can be met without any failover"));
}

TEST(DrillControl, IsPlayedOnRequestAndSaysWhetherItFailedForItsReason) {
  const Shell shell;
  shell.write("none.toml", small_drill());
  EXPECT_THAT(shell.run("hearth drill run none.toml --control").err,
              HasSubstr("add a [control] section"));
  shell.write("weak.toml", small_drill() + R"(
[control]
says = "The disks lie, which does not matter here."
fails = "P5"
without = ["syncs"]
)");
  EXPECT_THAT(shell.run("hearth drill run weak.toml --control --seeds 1").err,
              HasSubstr("failed by P5 in 0 of 1 seeds, but should in all"));
  shell.write("wrong.toml", small_drill() + R"(
[control]
says = "The home stays away, which breaks no stream."
fails = "P5"
[[control.also]]
at = "12s"
fault = "process.kill"
role = "home"
for = "35s"
)");
  EXPECT_EQ(shell.run("hearth drill run wrong.toml --control --seeds 1").exit_code, 3);
  const auto ran = shell.run("hearth drill run key-compromise --control --seeds 1");
  EXPECT_EQ(ran.exit_code, 1);
  EXPECT_THAT(ran.out, HasSubstr("replay key-compromise --control --seed 1"));
  EXPECT_THAT(ran.err, HasSubstr("in 1 of 1 seeds, as it should"));
}

TEST(SeedBudget, LimitsOnlyRunsForWhichNobodyChoseTheSeeds) {
  const auto goes_on = [](const std::string& name, std::uint64_t in_file, std::uint64_t option) {
    RunSettings settings;
    settings.drill = name;
    settings.seeds.last = option;
    drill::Drill plan;
    plan.sim.seeds = in_file;
    const SeedBudget budget(settings, plan);
    EXPECT_TRUE(budget.allows(SeedBudget::limit / 2));
    return budget.allows(SeedBudget::limit);
  };
  EXPECT_FALSE(goes_on("my.toml", 100, 0));
  EXPECT_FALSE(goes_on("operator-absent", 10, 0));
  EXPECT_TRUE(goes_on("operator-absent", 10, 100));
  EXPECT_TRUE(goes_on("my.toml", 500, 0));
}

}  // namespace
}  // namespace hearth::sim
