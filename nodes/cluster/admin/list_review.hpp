#pragma once
// Compares a whole list that an operator is about to sign with the newest one, and finds what the
// operator may not know about. Pure.

#include "nodes/cluster/admin/node_sets.hpp"

#include <functional>
#include <string>
#include <vector>

namespace hearth::cli::trust {

/// The values of --keep and --remove: names as for `is_called`, or "others" for all not named. A
/// node that was removed may be a stolen one, so "others" never brings it back.
struct Decisions {
  std::vector<std::string> kept = {};
  std::vector<std::string> removed = {};

  [[nodiscard]] bool keeps(const seal::ListedNode& node) const;
  [[nodiscard]] bool brings_back(const seal::ListedNode& node) const;
  [[nodiscard]] bool decides(const seal::ListedNode& node) const {
    return keeps(node) || removes(node);
  }
  [[nodiscard]] bool removes(const seal::ListedNode& node) const;
};

struct ListReview {
  Nodes seen;     ///< Of the list from which the operator started.
  Nodes newest;   ///< Of the newest list that any server has.
  Nodes vouched;  ///< See signing_record.hpp.
  /// Whether a directory runs and may have a vote. It may block.
  std::function<bool(const seal::ListedNode&)> is_running;
};

struct MergedNodes {
  Nodes nodes;
  std::vector<std::string> undecided;  ///< A line for each node that needs a decision.
};

/// Returns `wanted` as the operator has decided wherever it would undo a change since `seen`, or
/// remove a running directory that is not vouched for.
[[nodiscard]] MergedNodes reconcile_nodes(const Nodes& wanted, const ListReview& review,
                                          const Decisions& decisions);

/// Keeps the nodes on which `vouched` and `newest` agree, and of the others those that the operator
/// keeps. The newest list may be a thief's or the other operator's, and nothing tells which.
[[nodiscard]] MergedNodes merge_nodes(const ListReview& review, const Decisions& decisions);

/// The refusal that names `lines` and the flags that decide them. Precondition: there are some.
[[nodiscard]] Error undecided_error(const std::vector<std::string>& lines);

}  // namespace hearth::cli::trust
