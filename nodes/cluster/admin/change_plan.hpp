#pragma once
// Turns the change that an operator names into steps, from the newest list and the running cluster.
// Nothing is remembered between two runs, so an interrupted change is planned anew. Pure.
// Source: docs/dev/decisions/0047-operators-name-a-change.md.

#include "actors/replication/member_plan.hpp"
#include "nodes/cluster/admin/node_sets.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace hearth::cli::trust {

struct NamedChange {
  Nodes joining = {};         ///< At most one is a directory.
  std::string leaving = {};   ///< As the operator typed it. Empty: nobody leaves.
  bool is_stolen = false;     ///< It leaves the list at once, whatever that does to the quorum.
  bool admits_again = false;  ///< Also if `joining` has been removed since it was signed here.
};

struct ClusterFacts {
  SignedList newest;
  Nodes vouched;  ///< See signing_record.hpp.
  NodeId self;    ///< The directory at which the command runs.
  /// It is a `hearth serve`, so a directory leaves together with its super-peer.
  bool has_servers = false;
  /// One for each group. Empty if the directory does not answer.
  std::vector<replication::ClusterSurvey> surveys = {};
  /// The signers of the permits of the edges that have a join token.
  std::vector<NodeId> signers_of_members = {};
  Nodes retired = {};  ///< See signing_record.hpp.
};

enum class Step : std::uint8_t { sign_interim, change_voters, sign_final };

struct ChangePlan {
  Nodes before;
  Nodes after;
  Nodes leaving;                  ///< They may be members, which neither `before` nor `after` has.
  Nodes without_vote;             ///< Other directories of `after` that are members of no group.
  NodeId joins;                   ///< The directory that gains a vote, or zero.
  NodeId leaves;                  ///< The directory that loses its vote, or zero.
  bool is_running_voter = false;  ///< Of `leaves`.
  bool loses_quorum = false;      ///< Only the removal of a stolen directory may do that.
  std::vector<Step> steps;

  [[nodiscard]] bool has(Step step) const;
  /// In order. Each is a success where it is reached already.
  [[nodiscard]] std::vector<replication::MemberGoal> goals() const;
};

/// Errors: `not_found` and `value_invalid` (the name), `already_exists` (the address is taken, or
/// the change would undo another one), `unreachable`, `no_quorum`.
[[nodiscard]] Result<ChangePlan> plan_change(const NamedChange& change, const ClusterFacts& facts);

/// Whether `directory` has a vote in any group, and answers.
[[nodiscard]] bool is_running_voter(const std::vector<replication::ClusterSurvey>& surveys,
                                    const NodeId& directory);

}  // namespace hearth::cli::trust
