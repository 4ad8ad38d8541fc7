#pragma once
// Compares a whole list that an operator is about to sign with the newest one, and finds what the
// operator may not know about. Pure.

#include "nodes/cluster/admin/node_sets.hpp"

#include <functional>
#include <string>
#include <vector>

namespace hearth::cli::trust {

/// The values of --keep and --remove: names as for `is_called`, or "others" for all not named.
struct Decisions {
  std::vector<std::string> kept = {};
  std::vector<std::string> removed = {};

  [[nodiscard]] bool keeps(const seal::ListedNode& node) const;
  [[nodiscard]] bool removes(const seal::ListedNode& node) const;
};

struct ListReview {
  Nodes seen;     ///< Of the list from which the operator started.
  Nodes newest;   ///< Of the newest list that any server has.
  Nodes vouched;  ///< See signing_record.hpp.
  /// Whether a directory runs and may have a vote. It may block.
  std::function<bool(const seal::ListedNode&)> is_running;
};

/// A line for each node for which `wanted` would undo a change since `seen`, and for each running
/// directory that it removes although it is not vouched for, unless the operator has decided that.
[[nodiscard]] std::vector<std::string> objections_to(const Nodes& wanted, const ListReview& review,
                                                     const Decisions& decisions);

struct MergedNodes {
  Nodes nodes;
  std::vector<std::string> undecided;  ///< A line for each node that needs a decision.
};

/// Keeps the nodes on which `vouched` and `newest` agree, and of the others those that the operator
/// keeps. The newest list may be a thief's or the other operator's, and nothing tells which.
[[nodiscard]] MergedNodes merge_nodes(const ListReview& review, const Decisions& decisions);

/// The refusal that names `lines` and the flags that decide them. Precondition: there are some.
[[nodiscard]] Error undecided_error(const std::vector<std::string>& lines);

}  // namespace hearth::cli::trust
