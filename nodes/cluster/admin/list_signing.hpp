#pragma once
// The trust root of a cluster, and the node lists that it signs. Operators do it by hand with
// `hearth cluster init` and `hearth cluster sign`, `hearth up` at each start.

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"
#include "messages/seal/node_list.hpp"
#include "nodes/cluster/admin/node_sets.hpp"

#include <array>
#include <chrono>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::cli::trust {

inline constexpr std::array<std::string_view, 2> root_files{"root-1.key", "root-2.key"};
inline constexpr std::string_view cluster_file = "cluster.toml";
inline constexpr std::chrono::days node_list_life{30};

/// Makes two root keys, mode 0600, and a cluster.toml without founders in `folder`, which is made
/// where it is missing. Root keys that are there are kept.
/// Errors: `value_invalid` (the name), those of `load_identity` and of writing.
[[nodiscard]] Result<Cluster> make_trust_root(const std::filesystem::path& folder,
                                              const std::string& name, std::uint32_t groups);

/// The root key of `cluster` in the file `path`, which the changes in the verified `signed_list`
/// must not have removed. Errors: `identity_unknown`, those of reading.
[[nodiscard]] Result<seal::Identity> load_root(const std::filesystem::path& path,
                                               const Cluster& cluster, BytesView signed_list);

struct ListOrder {
  std::filesystem::path cluster;  ///< cluster.toml.
  std::filesystem::path root;     ///< The key file of one of its root keys.
  std::filesystem::path list;     ///< To be replaced, if it is there.
  std::chrono::days life = node_list_life;
  /// Whether directories may renew and amend the list. Nothing: as in the list before.
  std::optional<bool> delegates = {};
  std::optional<SigningKey> sign_up_key = {};  ///< Nothing: as in the list before.
  std::uint64_t serial_least = 0;  ///< Counted from the first serial of the present root keys.
  std::optional<SignedList> newest = {};  ///< The list to follow, if the caller has fetched it.
};

struct ListSigned {
  seal::NodeList list;
  std::vector<seal::ListedNode> before;  ///< Those of the list that was replaced.
  bool founded = false;                  ///< Its directories are the founders from now on.
};

/// Signs `nodes`, good from `now` for the order's life, under the serial above that of the list
/// that it replaces, whole. The directories of the first list become the founders in cluster.toml.
/// The list's folder records the nodes as vouched for.
/// Errors: `identity_unknown` when cluster.toml does not name the root key, or the list there is of
/// another cluster; `not_found` when lists were signed before, and the last one is not there;
/// `value_invalid` for nodes out of their bounds; those of reading and writing files.
[[nodiscard]] Result<ListSigned> sign_nodes(const ListOrder& order,
                                            std::vector<seal::ListedNode> nodes, WallTime now);

/// A named change raises the serial by this much. A list that somebody then signs offline from a
/// stale copy has a lower serial, so that no server takes it.
inline constexpr std::uint64_t change_serial_step = 100;

/// Signs `nodes` as the list after `before`, with all its other settings. It writes nothing.
/// Errors: `value_invalid`.
[[nodiscard]] Result<SignedList> sign_change(const SignedList& before, Nodes nodes,
                                             const seal::Identity& root, WallTime now);

/// A `hearth serve` gives its super-peer new keys by an amendment, and so can a thief, so no root
/// key signs those. Returns the root's list `next` as `directory` amends it to keep the ones of
/// `before`, or unchanged if there are none.
[[nodiscard]] SignedList keep_amended_keys(const SignedList& before, SignedList next,
                                           const seal::Identity& directory);

/// The end of a list that follows `before` and is signed at `now`.
[[nodiscard]] WallTime next_expiry(const seal::NodeList& before, WallTime now);

/// The files in `folder` that hold a root key which is in force under the verified `signed_list`.
[[nodiscard]] std::vector<std::filesystem::path> root_keys_in(const std::filesystem::path& folder,
                                                              const Cluster& cluster,
                                                              BytesView signed_list);

}  // namespace hearth::cli::trust
