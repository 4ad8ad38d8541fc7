#include "nodes/cluster/admin/list_review.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iterator>

namespace hearth::cli::trust {
namespace {

using Names = std::vector<std::string>;

/// An id decides before a host, which an old and a new node may share, and that before "others".
int rank_in(const Names& names, const seal::ListedNode& node) {
  int rank = 0;
  for (const auto& name : names) {
    const bool is_other = name == "others";
    rank = std::max(
        {rank, is_id_of(node.id(), name) ? 3 : 0, is_called(node, name) ? 2 : 0, is_other ? 1 : 0});
  }
  return rank;
}

bool is_running_directory(const seal::ListedNode& node, const ListReview& review) {
  return is_directory(node) && review.is_running(node);
}

std::string line_about(const seal::ListedNode& node, std::string_view what) {
  return fmt::format("{} {}", node_text(node), what);
}

constexpr std::string_view removed_elsewhere = "was removed or changed elsewhere";

}  // namespace

bool Decisions::keeps(const seal::ListedNode& node) const {
  return rank_in(kept, node) > rank_in(removed, node);
}

bool Decisions::removes(const seal::ListedNode& node) const {
  return rank_in(removed, node) > rank_in(kept, node);
}

bool Decisions::brings_back(const seal::ListedNode& node) const {
  return keeps(node) && rank_in(kept, node) > 1;
}

MergedNodes reconcile_nodes(const Nodes& wanted, const ListReview& review,
                            const Decisions& decisions) {
  MergedNodes merged;
  for (const auto& node : wanted) {
    if (!has_entry(review.seen, node) || has_entry(review.newest, node) ||
        decisions.brings_back(node)) {
      merged.nodes.push_back(node);
    } else if (!decisions.decides(node)) {
      merged.undecided.push_back(
          line_about(node, fmt::format("{}, and would return", removed_elsewhere)));
    } else if (decisions.keeps(node)) {  // It may only have moved.
      std::ranges::copy(without(review.newest, without(review.newest, {node})),
                        std::back_inserter(merged.nodes));
    }
  }
  for (const auto& node : without(review.newest, wanted)) {
    const bool is_seen = has_keys(review.seen, node);
    if (decisions.removes(node) || (is_seen && has_keys(review.vouched, node))) {
      continue;
    }
    const bool runs = is_running_directory(node, review);
    if ((runs || !is_seen) && decisions.keeps(node)) {
      merged.nodes.push_back(node);
    } else if (runs || !is_seen) {
      merged.undecided.push_back(line_about(node, runs ? "is a running voter, and would be removed"
                                                       : "was added since, and would be removed"));
    }
  }
  return merged;
}

MergedNodes merge_nodes(const ListReview& review, const Decisions& decisions) {
  MergedNodes merged;
  for (const auto& node : review.newest) {
    if (!decisions.decides(node) && !has_entry(review.vouched, node)) {
      merged.undecided.push_back(
          line_about(node, is_running_directory(node, review)
                               ? "is a running voter, and was never signed from this folder"
                               : "was never signed from this folder"));
    } else if (has_entry(review.vouched, node) || decisions.keeps(node)) {
      merged.nodes.push_back(node);
    }
  }
  for (const auto& node : without(review.vouched, review.newest)) {
    if (decisions.brings_back(node)) {
      merged.nodes.push_back(node);
    } else if (!decisions.decides(node)) {
      merged.undecided.push_back(line_about(node, removed_elsewhere));
    }
  }
  return merged;
}

Error undecided_error(const std::vector<std::string>& lines) {
  return {ErrorCode::already_exists,
          fmt::format("nothing was signed, because the cluster's list differs from what this "
                      "folder knows:\n  {}\nAsk the other operator. If all of this is their "
                      "work, `--keep others` accepts it, and if these nodes are lost, `--remove "
                      "others` leaves them out. Otherwise decide each with --keep or --remove and "
                      "its host or id",
                      fmt::join(lines, "\n  "))};
}

}  // namespace hearth::cli::trust
