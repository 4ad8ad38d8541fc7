#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::mutants {

/// A mistake that hearth-mutants can make on purpose: an entry of table/*.toml, less its edits.
struct Mutant {
  std::string name;
  /// Whose checker must notice: "P1", "no error lines", "steady state"; any of the swarm's: "Raft".
  std::string promise;
  std::string drill;  ///< That makes it matter: a file of drills/, or one of the two names below.
  std::string says;   ///< What was done wrong.
};

/// The name of the one mistake that this process makes, set before any drill starts. The mutated
/// copies of the product's sources read it.
inline std::string_view chosen;

/// In place of a promise: the drill misses its objectives. For bounds that probes measure.
inline constexpr std::string_view objectives = "objectives";

/// In place of a promise: a `HEARTH_INVARIANT` fails. For other mutants they are not fatal, so that
/// the checker must still notice.
inline constexpr std::string_view invariant = "invariant";

/// In place of a drill: groups of replicas alone, tests/actors/replication/raft_swarm.hpp.
inline constexpr std::string_view raft_swarm = "raft-swarm";
inline constexpr std::uint64_t raft_swarm_seeds = 50'000;

/// In place of a drill: the swarm, which draws another drill for each seed.
inline constexpr std::string_view swarm = "swarm";
inline constexpr std::uint64_t swarm_seeds = 100;

/// In place of a drill: the model test of access, on real processes. See hunt_in_model.sh.
inline constexpr std::string_view access_model = "access-model";

/// Every mutant there is, by file and name. Exits if the table cannot be read.
[[nodiscard]] const std::vector<Mutant>& all();

/// The path of a drill of `drills/`, or else of the shipped one with that name.
[[nodiscard]] std::string drill_file(std::string_view name);

}  // namespace hearth::mutants
