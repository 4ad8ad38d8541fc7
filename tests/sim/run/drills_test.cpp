// The drills that ship, a seed each: promises and objectives. `hearth drill run` plays many.

#include "sim/drill/catalogue.hpp"
#include "sim/run/drill_run.hpp"

#include <gtest/gtest.h>

#include "checkout_paths.hpp"
#include <algorithm>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

namespace hearth::sim {
namespace {

constexpr std::uint64_t seeds = 1;

const std::vector<std::filesystem::path> folders{std::filesystem::path(HEARTH_SOURCE_DIR) /
                                                 "sim/drills"};

std::vector<std::string> names() {
  std::vector<std::string> names;
  for (const auto& drill : drill::list_drills(folders)) {
    if (drill.runnable) {
      names.push_back(drill.name);
    }
  }
  return names;
}

/// Whether the table "Known misses" of the catalogue has a row for this drill and objective.
bool is_known_to_miss(const std::string& name, const std::string& objective) {
  std::ifstream page(std::filesystem::path(HEARTH_SOURCE_DIR) / "docs/drills/catalogue.md");
  const auto row = "| `" + name + "` | `" + objective + "` ";
  for (std::string line; std::getline(page, line);) {
    if (line.starts_with(row)) {
      return true;
    }
  }
  return false;
}

class ShippedDrill : public ::testing::TestWithParam<std::string> {};

TEST_P(ShippedDrill, Holds) {
  const auto drill = drill::load_drill(GetParam(), folders);
  ASSERT_TRUE(drill) << drill.error().detail;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    const auto run = run_drill(drill.value(), seed);
    RecordProperty("rto_ms", run.outcome.rto ? std::to_string(run.outcome.rto->count()) : "never");
    EXPECT_LE(run.outcome.rto_from_detection, run.outcome.rto);
    auto failures = drill::failures_of(drill.value(), run.outcome);
    std::erase_if(failures, [](const std::string& failure) {
      return (failure.starts_with("recovery took longer than its objective") &&
              is_known_to_miss(GetParam(), "rto")) ||
             (failure.starts_with("fewer commands succeeded during the fault") &&
              is_known_to_miss(GetParam(), "commands_success_ratio"));
    });
    for (const auto& failure : failures) {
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

std::string test_name_of(const ::testing::TestParamInfo<std::string>& drill) {
  auto name = drill.param;
  std::replace(name.begin(), name.end(), '-', '_');
  return name;
}

INSTANTIATE_TEST_SUITE_P(Drills, ShippedDrill, ::testing::ValuesIn(names()), test_name_of);

}  // namespace
}  // namespace hearth::sim
