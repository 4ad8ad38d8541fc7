// A bounded swarm; `./dev drill swarm` runs the unbounded one.

#include "sim/swarm/swarm.hpp"

#include "messages/base/probe.hpp"
#include "sim/drill/atlas.hpp"
#include "sim/drill/catalogue.hpp"
#include "sim/drill/parser.hpp"
#include "sim/drill/story.hpp"
#include "sim/drill/words.hpp"
#include "sim/drill/writer.hpp"
#include "sim/run/drill_run.hpp"
#include "tests/support/suite.hpp"

#include <gtest/gtest.h>

#include "checkout_paths.hpp"
#include <algorithm>
#include <filesystem>
#include <fmt/format.h>
#include <fstream>
#include <regex>
#include <set>

namespace hearth::sim {
namespace swarm_test {

constexpr std::uint64_t seeds = 30;

/// What found a bug once, as it was drawn then, and the seed that played it.
struct Found {
  const char* drill;  ///< In found/, or shipped.
  std::uint64_t seed;
};
constexpr Found found_something[] = {{"ticket-in-hand", 28},
                                     {"detours-in-step", 1},
                                     {"full-link", 340},
                                     {"file-without-scan", 2027},
                                     {"unreadable-directory", 5001641},
                                     {"busy-client", 5004572},
                                     {"full-disk", 604345005253},
                                     {"late-bill", 604345010831},
                                     {"crowded-home", 610843004159},
                                     {"narrow-link", 612523000024},
                                     {"lead-half-given", 105},
                                     {"read-errors-applying", 20591},
                                     {"read-errors-telling-a-chain", 607632},
                                     {"operator-who-asks-everybody", 710000059},
                                     {"leaderless-neighbour", 1},
                                     {"candidate-heard-too-late", 1},
                                     {"region-loss-rested", 1},
                                     {"edge-overload", 2},
                                     {"edge-overload", 8810003},
                                     {"dormant-homes", 1},
                                     {"slow-edge", 1},
                                     {"late-neighbours", 1},
                                     {"one-edge-restarts-without-directories", 1}};

const std::filesystem::path found_folder =
    std::filesystem::path(HEARTH_SOURCE_DIR) / "tests/sim/run/found";

/// Reads what `drill::spoken` writes, such as "1 min 9 s".
std::optional<Millis> time_told(const std::string& words) {
  return drill::duration_from(std::regex_replace(words, std::regex("in| "), ""));
}

/// Whether the label of a fault that had begun can mean the server, or the server did not answer.
bool is_rightly_named(const drill::RunOutcome& run, const drill::Finding& finding) {
  const auto& name = finding.about;
  const auto region = name.substr(0, name.find('/'));
  const auto role = name.substr(region.size() + 1, name.rfind('/') - region.size() - 1);
  const std::regex means(fmt::format(R"({}|(=|\{{) ({}|{})($|[, ]))", name, region, role));
  const std::regex chooses("(nodes|role|region|from|leads) =");
  const auto struck = [&](const drill::FaultBand& band) {
    return band.begin <= finding.begin &&
           (std::ranges::count(band.victims, name) > 0 || std::regex_search(band.label, means) ||
            !std::regex_search(band.label, chooses));
  };
  const auto was_down = [&](const drill::ServerSample& sample) {
    return sample.server == name && sample.state == drill::ServerSample::State::down &&
           sample.at <= finding.begin;
  };
  return std::ranges::any_of(run.faults, struck) ||
         std::ranges::any_of(run.server_samples, was_down);
}

void expect_a_true_story(const drill::Drill& drill, const drill::RunOutcome& run) {
  const auto story = drill::story_of(drill, run);
  const std::regex credit(R"( ended at ([^,]+), after .* at ([0-9][^,]*)\.$)");
  if (std::smatch told; std::regex_search(story.back(), told, credit)) {
    EXPECT_TRUE(time_told(told.str(2))) << story.back();
    EXPECT_LE(time_told(told.str(2)), time_told(told.str(1))) << story.back();
  }
  for (const auto& finding : run.findings.value_or(std::vector<drill::Finding>{})) {
    const auto quote = fmt::format("- From {}, {}.", drill::spoken(finding.begin), finding.line());
    if (std::ranges::count(story, quote) > 0) {
      EXPECT_GE(finding.begin, run.faults.front().begin) << quote;
      EXPECT_TRUE(finding.about.empty() || is_rightly_named(run, finding)) << drill.name << quote;
    }
  }
}

/// Returns the rare branches that the run reached.
std::vector<std::string> expect_held(const drill::Drill& drill, std::uint64_t seed) {
  const auto run = run_drill(drill, seed);
  for (const auto& failure : drill::failures_of(drill, run.outcome)) {
    ADD_FAILURE() << failure << "\n  hearth drill replay " << drill.name << " --seed " << seed;
  }
  for (const auto& one : run.outcome.violations) {
    ADD_FAILURE() << one.promise << " at " << one.at.count() << " ms, " << one.node << ": "
                  << one.message;
  }
  expect_a_true_story(drill, run.outcome);
  return run.outcome.covered;
}

TEST(Swarm, EverySeedKeepsThePromises) {
  for (std::uint64_t seed = 1; seed <= suite::sweep<std::uint64_t>(3, seeds); ++seed) {
    expect_held(draw_swarm(seed), seed);
  }
}

TEST(Swarm, WhatFoundSomethingStillHolds) {
  const std::filesystem::path folders[] = {found_folder, HEARTH_SOURCE_DIR "/sim/drills"};
  for (const auto& [name, seed] : found_something) {
    const auto drill = drill::load_drill(name, folders);
    ASSERT_TRUE(drill) << drill.error().detail;
    expect_held(drill.value(), seed);
  }
}

TEST(LongSwarm, DrillsReachTheRareBranchesThatItDoesNot) {
  for (const auto& file : std::filesystem::directory_iterator(found_folder / "../rare")) {
    SCOPED_TRACE(file.path().filename());
    const std::string mark = "# Reaches \"";
    std::set<std::string> wanted;
    std::ifstream text(file.path());
    for (std::string line; std::getline(text, line);) {
      if (line.starts_with(mark)) {
        wanted.insert(line.substr(mark.size(), line.rfind('"') - mark.size()));
      }
    }
    const auto drill = drill::load_drill(file.path().string(), {});
    ASSERT_TRUE(drill && !wanted.empty());
    for (std::uint64_t seed = 1; seed <= seeds && !wanted.empty(); ++seed) {
      for (const auto& reached : expect_held(drill.value(), seed)) {
        wanted.erase(reached);
      }
    }
    EXPECT_EQ(wanted, std::set<std::string>{});
  }
}

TEST(Swarm, EveryDrillThatFoundSomethingIsPlayed) {
  std::set<std::string> played;
  for (const auto& found : found_something) {
    played.insert(fmt::format("{}.toml", found.drill));
  }
  for (const auto& file : std::filesystem::directory_iterator(found_folder)) {
    EXPECT_TRUE(played.contains(file.path().filename())) << file.path();
  }
}

TEST(Swarm, EverySeedDrawsAnotherDrillThatCanBeReplayed) {
  std::set<std::string> texts;
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    const auto drill = draw_swarm(seed);
    const auto text = drill::to_toml(drill);
    const auto parsed = drill::parse_drill(text, drill.name);
    EXPECT_TRUE(parsed.ok()) << text << (parsed.ok() ? "" : parsed.problems.front());
    EXPECT_EQ(parsed.drill, drill) << text;
    EXPECT_TRUE(drill::excesses(drill.topology, drill.method, drill.rollback).empty()) << text;
    EXPECT_EQ(swarm_seed(drill.name), seed);
    texts.insert(text);
  }
  EXPECT_EQ(texts.size(), 200U);
}

TEST(Swarm, DrawsSmallLimitsAndEveryEnding) {
  std::size_t tiny = 0;
  std::size_t other_limits = 0;
  std::size_t without_directories = 0;
  std::size_t revocations = 0;
  std::size_t closings = 0;
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    const auto drill = draw_swarm(seed);
    tiny += drill.sim.link_credit > 0 && drill.sim.link_credit <= 3 ? 1U : 0U;
    other_limits += drill.sim.link_backlog > 0 && drill.sim.accounts_held > 0 ? 1U : 0U;
    without_directories += drill.verify.without_directories.count() > 0 ? 1U : 0U;
    revocations += drill.workload.revocations;
    closings += drill.workload.closings;
  }
  EXPECT_GT(tiny, 50U);
  EXPECT_GT(other_limits, 15U);
  EXPECT_GT(without_directories, 20U);
  EXPECT_GT(revocations, 20U);
  EXPECT_GT(closings, 20U);
}

TEST(Swarm, DrawsWorldsOfManyShapesAndSmallLimitsOfAccess) {
  std::set<std::uint32_t> households;
  std::set<std::uint32_t> folders;
  std::size_t graces = 0;
  std::size_t quotas = 0;
  std::size_t leases = 0;
  std::size_t long_faults = 0;
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    const auto drill = draw_swarm(seed);
    households.insert(drill.sim.households);
    folders.insert(drill.sim.folders);
    graces += drill.sim.offline_grace.count() > 0 ? 1U : 0U;
    quotas += drill.sim.quota_bytes > 0 ? 1U : 0U;
    leases += drill.sim.node_list_lease.count() > 0 ? 1U : 0U;
    const auto is_long = [](const auto& fault) { return fault.lasts > std::chrono::seconds(80); };
    long_faults += std::ranges::any_of(drill.method, is_long) ? 1U : 0U;
  }
  EXPECT_EQ(households.size(), 4U);
  EXPECT_EQ(folders.size(), 8U);
  EXPECT_GT(graces, 15U);
  EXPECT_GT(quotas, 5U);
  EXPECT_GT(leases, 40U);
  EXPECT_GT(long_faults, graces);
}

TEST(Swarm, DrawsDirectPathsAndCutsSomeOfThem) {
  const auto cuts_direct_paths = [](const drill::Fault& fault) {
    const auto* cut = std::get_if<drill::PartitionLinks>(&fault.action);
    return cut != nullptr && cut->links.from.role == drill::Role::client &&
           cut->links.to.role == drill::Role::home;
  };
  std::set<std::uint32_t> lans;
  std::size_t cuts = 0;
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    const auto drill = draw_swarm(seed);
    lans.insert(drill.sim.lans);
    cuts += drill.sim.lans > 0 && std::ranges::any_of(drill.method, cuts_direct_paths) ? 1U : 0U;
  }
  EXPECT_EQ(lans, (std::set<std::uint32_t>{0, 1, 2, 3}));
  EXPECT_GT(cuts, 40U);
}

TEST(Swarm, OtherNamesAreNotOfTheSwarm) {
  for (const auto* name : {"swarm-", "swarm-0", "swarm-1x", "region-loss-hard", "swarm"}) {
    EXPECT_FALSE(swarm_seed(name)) << name;
  }
}

TEST(Probe, CountsWhereItsConditionHeldAndKnowsWhatWasNeverMet) {
  const auto hits = [](std::string_view text) {
    for (const auto& probe : probe_counts()) {
      if (probe.text == text) {
        return static_cast<int>(probe.hits);
      }
    }
    return -1;
  };
  for (int i = 0; i < 5; ++i) {
    HEARTH_PROBE(i > 2, "test: i is above two");
    HEARTH_PROBE(i > 9, "test: i is above nine");
  }
  EXPECT_EQ(hits("test: i is above two"), 2);
  EXPECT_EQ(hits("test: i is above nine"), 0);
}

TEST(Probe, TextsAreUnique) {
  const auto probes = probe_counts();
  EXPECT_GE(probes.size(), 60U);
  const auto same = std::adjacent_find(
      probes.begin(), probes.end(), [](const auto& a, const auto& b) { return a.text == b.text; });
  EXPECT_EQ(same, probes.end()) << same->text;
}

}  // namespace swarm_test
}  // namespace hearth::sim
