#pragma once
// Replacing root keys: docs/dev/decisions/0046-both-root-keys-sign-a-change.md.

#include "nodes/cluster/admin/cluster_port.hpp"
#include "nodes/cluster/admin/list_review.hpp"

#include <filesystem>
#include <vector>

namespace hearth::cli::trust {

struct RootOrder {
  std::filesystem::path folder;  ///< Has cluster.toml and node_list.
  /// The files of the key to remove and of the one that stays. Both are empty if a key is lost.
  std::filesystem::path removed;
  std::filesystem::path kept;
  std::filesystem::path out;    ///< The new key's file, or the folder for two new keys.
  std::filesystem::path nodes;  ///< A nodes.toml to sign. Empty: the nodes of the present list.
  Decisions decisions;
};

struct RootPlan {
  Cluster cluster;
  SignedList newest;                    ///< The newest list anywhere, which may be a thief's.
  std::vector<seal::Identity> present;  ///< The removed key and the kept one, or none.
  seal::NodeList next;
  std::vector<std::string> undecided;  ///< While there are any, `next` must not be signed.
};

/// Asks the servers for their lists, and writes nothing.
/// Errors: `identity_unknown` (a key is not in force), `value_invalid`, those of reading.
[[nodiscard]] Result<RootPlan> plan_root_change(const RootOrder& order, WallTime now);

/// For `ListReview`. It asks the directory in `folder` if one runs there, and otherwise counts a
/// directory as running if a server answers at its address.
[[nodiscard]] std::function<bool(const seal::ListedNode&)> running_directories(
    const std::filesystem::path& folder, const ClusterPort& port = real_cluster());

/// Creates the new keys and returns the signed list. Errors: `already_exists`, those of writing.
[[nodiscard]] Result<SignedList> sign_root_change(const RootOrder& order, const RootPlan& plan);

}  // namespace hearth::cli::trust
