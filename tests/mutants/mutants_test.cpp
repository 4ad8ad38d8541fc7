#include "tests/mutants/mutants.hpp"

#include "sim/drill/catalogue.hpp"

#include <gtest/gtest.h>

#include "checkout_paths.hpp"
#include <cstring>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <regex>
#include <set>
#include <sstream>
#include <string>
#include <vector>

namespace hearth::mutants {
namespace {

using std::filesystem::path;

std::string read(const path& file) {
  std::ifstream stream(file, std::ios::binary);
  EXPECT_TRUE(stream) << file;
  std::ostringstream bytes;
  bytes << stream.rdbuf();
  return std::move(bytes).str();
}

TEST(Mutants, AreListedOnce) {
  std::set<std::string> listed;
  for (const auto& mutant : all()) {
    EXPECT_TRUE(listed.emplace(mutant.name).second) << mutant.name;
  }
  EXPECT_FALSE(listed.empty());
}

TEST(Mutants, AreHuntedWithDrillsThatCanRun) {
  for (const auto& mutant : all()) {
    if (mutant.drill == raft_swarm || mutant.drill == swarm || mutant.drill == access_model) {
      continue;
    }
    const auto drill = drill::load_drill(drill_file(mutant.drill), {});
    ASSERT_TRUE(drill.ok()) << drill.error().detail;
    EXPECT_TRUE(drill.value().runnable()) << mutant.drill;
    EXPECT_LE(drill.value().sim.seeds, 1000U) << mutant.drill;
  }
}

/// A row of the table in docs/dev/promise_checks.md.
struct Clause {
  std::string promise;
  std::vector<std::string> checkers;
  std::vector<std::string> mutants;
};

std::vector<std::string> quoted_in(const std::string& cell) {
  std::vector<std::string> words;
  const std::regex word("`([^`]+)`");
  for (std::sregex_iterator at(cell.begin(), cell.end(), word), end; at != end; ++at) {
    words.push_back(at->str(1));
  }
  return words;
}

std::vector<Clause> documented_clauses() {
  std::istringstream page(read(path(HEARTH_SOURCE_DIR) / "docs/dev/promise_checks.md"));
  const std::regex row(R"(\| (P\d+) \|[^|]+\|([^|]+)\|([^|]+)\|)");
  std::vector<Clause> clauses;
  for (std::string line; std::getline(page, line);) {
    if (std::smatch cells; std::regex_match(line, cells, row)) {
      clauses.push_back({cells.str(1), quoted_in(cells.str(2)), quoted_in(cells.str(3))});
    }
  }
  return clauses;
}

TEST(Clauses, CoverEveryPromiseWithCheckersThatExist) {
  std::set<std::string> promises;
  for (const auto& clause : documented_clauses()) {
    promises.insert(clause.promise);
    EXPECT_FALSE(clause.checkers.empty()) << clause.promise;
    for (const auto& checker : clause.checkers) {
      EXPECT_TRUE(exists(path(HEARTH_SOURCE_DIR) / checker)) << checker;
      EXPECT_EQ(clause.mutants.empty(), checker.starts_with("tests/system/")) << checker;
    }
  }
  for (int number = 1; number <= drill::promises_count; ++number) {
    EXPECT_TRUE(promises.contains("P" + std::to_string(number))) << number;
  }
}

TEST(Clauses, NameMutantsThatTheirOwnPromiseMustNotice) {
  std::map<std::string, std::string, std::less<>> promise_by_mutant;
  for (const auto& mutant : all()) {
    promise_by_mutant.emplace(mutant.name, mutant.promise);
  }
  for (const auto& clause : documented_clauses()) {
    for (const auto& name : clause.mutants) {
      const auto& promise = promise_by_mutant[name];
      EXPECT_TRUE(promise == clause.promise || promise == "Raft" || promise == objectives) << name;
    }
  }
}

TEST(Mutants, AreInNoProgramOfThisBuild) {
  for (const auto* program : {HEARTH_PROGRAM, HEARTH_DRILL_PROGRAM}) {
    const auto bytes = read(program);
    // What every program says of certificates: texts are found as they stand in the code.
    EXPECT_NE(bytes.find("hearth home certificate 1"), std::string::npos) << program;
    for (const auto& mutant : all()) {
      EXPECT_EQ(::memmem(bytes.data(), bytes.size(), mutant.name.data(), mutant.name.size()),
                nullptr)
          << program << ' ' << mutant.name;
    }
  }
}

}  // namespace
}  // namespace hearth::mutants
