// hearth-mutants: makes one mistake on purpose, and plays a drill until its checker notices.
// With a seed after the mutant's name, it prints the events of that one run instead.

#include "messages/base/invariant.hpp"
#include "sim/drill/catalogue.hpp"
#include "sim/drill/outcome.hpp"
#include "sim/program/drill_commands.hpp"
#include "sim/run/drill_run.hpp"
#include "sim/swarm/swarm.hpp"
#include "tests/actors/replication/raft_swarm.hpp"
#include "tests/mutants/mutants.hpp"

#include "checkout_paths.hpp"
#include <algorithm>
#include <array>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fmt/format.h>
#include <optional>
#include <set>
#include <string>
#include <unistd.h>
#include <utility>
#include <vector>

namespace {

using namespace hearth;
using mutants::Mutant;

/// Behind it, what is to hold without a mistake.
constexpr std::string_view no_mutant = "none/";

drill::Drill load(std::string_view name) {
  auto drill = drill::load_drill(mutants::drill_file(name), {});
  if (!drill) {
    fmt::print(stderr, "hearth-mutants: {}\n", drill.error().detail);
    std::exit(2);
  }
  return std::move(drill.value());
}

drill::Drill drill_at(std::string_view ground, std::uint64_t seed) {
  return ground == mutants::swarm ? sim::draw_swarm(seed) : load(ground);
}

std::uint64_t seeds_of(std::string_view ground) {
  return ground == mutants::swarm ? mutants::swarm_seeds : load(ground).sim.seeds;
}

void print_row(std::string_view name, std::string_view caught_by, std::uint64_t seeds,
               std::string_view text) {
  fmt::print("{:<34} {:<14} {:>5}  {}\n", name, caught_by, seeds, text.substr(0, text.find('\n')));
}

bool hunt_in_raft_swarm(const Mutant& mutant) {
  for (std::uint64_t seed = 1; seed <= mutants::raft_swarm_seeds; ++seed) {
    if (const auto outcome = replication::testing::run_swarm(seed); !outcome.violation.empty()) {
      print_row(mutant.name, mutant.promise, seed, outcome.violation);
      return true;
    }
  }
  print_row(mutant.name, "NOT CAUGHT", mutants::raft_swarm_seeds, mutant.says);
  return false;
}

/// Becomes the script, which prints the row. It returns only if that cannot start.
bool hunt_in_model(std::string mutant) {
  std::string script = HEARTH_SOURCE_DIR "/tests/mutants/hunt_in_model.sh";
  auto build = std::filesystem::read_symlink("/proc/self/exe").parent_path().string();
  const std::array<char*, 4> words{script.data(), build.data(), mutant.data(), nullptr};
  ::execv(script.c_str(), words.data());
  fmt::print(stderr, "hearth-mutants: {} does not start\n", script);
  return false;
}

/// Ends the process successfully at the first broken invariant, in place of the abort.
void hunt_with_invariants() {
  set_invariants_fatal();
  set_invariant_log([](const std::string& message) {
    const auto seed = std::stoull(message.substr(message.find("on seed ") + 8));
    print_row(mutants::chosen, mutants::invariant, seed, message);
    std::_Exit(std::fflush(stdout));
  });
}

/// Other checkers may speak as well: only that of the mutant's promise counts.
bool hunt(const Mutant& mutant) {
  if (mutant.promise == mutants::invariant) {
    hunt_with_invariants();
  } else {
    set_invariant_log([](const std::string& /*message*/) {});
  }
  if (mutant.drill == mutants::raft_swarm) {
    return hunt_in_raft_swarm(mutant);
  }
  if (mutant.drill == mutants::access_model) {
    return hunt_in_model(mutant.name);
  }
  const auto seeds = seeds_of(mutant.drill);
  std::string others = "no other checker spoke";
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    const auto drill = drill_at(mutant.drill, seed);
    const auto outcome = sim::run_drill(drill, seed).outcome;
    if (const auto missed = drill::failures_of(drill, outcome);
        mutant.promise == mutants::objectives && !missed.empty()) {
      print_row(mutant.name, mutant.promise, seed, missed.front());
      return true;
    }
    for (const auto& violation : outcome.violations) {
      if (violation.promise == mutant.promise) {
        print_row(mutant.name, mutant.promise, seed, violation.message);
        return true;
      }
      others = fmt::format("{} said of seed {}: {}", violation.promise, seed, violation.message);
    }
  }
  print_row(mutant.name, "NOT CAUGHT", seeds, others);
  return false;
}

/// What mutants are hunted with, each once; `raft_swarm` is one of them.
std::set<std::string_view> hunting_grounds() {
  std::set<std::string_view> grounds;
  for (const auto& mutant : mutants::all()) {
    grounds.insert(mutant.drill);
  }
  return grounds;
}

/// The first seed that finds something where no mistake is made, and what.
std::optional<std::pair<std::uint64_t, std::string>> first_failure(std::string_view ground,
                                                                   std::uint64_t& seeds) {
  if (ground == mutants::raft_swarm) {
    for (seeds = 1; seeds <= mutants::raft_swarm_seeds; ++seeds) {
      if (auto outcome = replication::testing::run_swarm(seeds); !outcome.violation.empty()) {
        return std::pair{seeds, std::move(outcome.violation)};
      }
    }
    return std::nullopt;
  }
  for (seeds = 1; seeds <= seeds_of(ground); ++seeds) {
    const auto drill = drill_at(ground, seeds);
    const auto failures = drill::failures_of(drill, sim::run_drill(drill, seeds).outcome);
    if (!failures.empty()) {
      return std::pair{seeds, failures.front()};
    }
  }
  return std::nullopt;
}

/// Without a mistake it holds, with each of the seeds that mutants are hunted with.
bool hunt_nothing(std::string_view ground) {
  if (ground == mutants::access_model) {
    return hunt_in_model({});
  }
  set_invariants_fatal();
  const auto name = fmt::format("{}{}", no_mutant, ground);
  std::uint64_t seeds = 0;
  if (const auto failure = first_failure(ground, seeds)) {
    print_row(name, "CAUGHT", failure->first, failure->second);
    return false;
  }
  print_row(name, "-", seeds - 1, "holds");
  return true;
}

int replay(const Mutant& mutant, std::uint64_t seed) {
  if (mutant.drill == mutants::raft_swarm || mutant.drill == mutants::access_model) {
    fmt::print(stderr, "hearth-mutants: only drills can be replayed, not {}\n", mutant.drill);
    return 2;
  }
  sim::ReplaySettings settings;
  settings.drill =
      mutant.drill == mutants::swarm ? sim::swarm_name(seed) : mutants::drill_file(mutant.drill);
  settings.seed = seed;
  return static_cast<int>(sim::replay_drill(settings));
}

int list() {
  // First, as they take longest.
  for (const auto ground : hunting_grounds()) {
    fmt::print("{}{}\n", no_mutant, ground);
  }
  for (const auto& mutant : mutants::all()) {
    fmt::print("{}\n", mutant.name);
  }
  return 0;
}

}  // namespace

int main(int argc, char** argv) {
  const std::string name = argc == 2 || argc == 3 ? argv[1] : "";
  if (name == "--list") {
    return list();
  }
  const auto grounds = hunting_grounds();
  if (name.starts_with(no_mutant) && grounds.contains(name.substr(no_mutant.size()))) {
    return hunt_nothing(name.substr(no_mutant.size())) ? 0 : 1;
  }
  const auto& all = mutants::all();
  const auto found = std::find_if(all.begin(), all.end(),
                                  [&name](const Mutant& mutant) { return mutant.name == name; });
  if (found == all.end()) {
    fmt::print(stderr, "hearth-mutants: no mutant '{}': --list tells all\n", name);
    return 2;
  }
  mutants::chosen = found->name;
  if (argc == 3) {
    return replay(*found, std::strtoull(argv[2], nullptr, 10));
  }
  return hunt(*found) ? 0 : 1;
}
