#pragma once
// Sets of listed nodes, and how operators name them. Pure.

#include "nodes/common/support/config/node_list_file.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace hearth::cli::trust {

using Nodes = std::vector<seal::ListedNode>;

/// The nodes from which the next list is derived: those that a root key has signed, without the
/// members. If the cluster `has_servers` of `hearth serve`, which give their super-peers new keys
/// by an amendment, those stand in for the old ones. They may be a thief's, so a root key signs
/// them only after the operator has decided.
[[nodiscard]] Nodes signed_nodes(const SignedList& list, bool has_servers);

/// Whether `nodes` has the keys of `node`, at whatever address.
[[nodiscard]] bool has_keys(const Nodes& nodes, const seal::ListedNode& node);
/// Whether `nodes` has exactly this entry.
[[nodiscard]] bool has_entry(const Nodes& nodes, const seal::ListedNode& node);
/// Whether both have the same entries, in any order.
[[nodiscard]] bool same_entries(const Nodes& one, const Nodes& other);
/// The nodes of `those` whose keys `others` lack.
[[nodiscard]] Nodes without(const Nodes& those, const Nodes& others);
[[nodiscard]] bool share_an_address(const seal::ListedNode& one, const seal::ListedNode& other);
[[nodiscard]] bool is_directory(const seal::ListedNode& node);

/// The list that is in force while `before` turns into `after`. It has the new nodes whose
/// addresses are free, and those that leave come last, so that edges take their permits elsewhere.
[[nodiscard]] Nodes interim_nodes(const Nodes& before, const Nodes& after);

/// Whether `name` is at least eight digits of `id`.
[[nodiscard]] bool is_id_of(const NodeId& id, std::string_view name);
/// Whether `name` is the node's HOST, its HOST:PORT, or at least eight digits of its id.
[[nodiscard]] bool is_called(const seal::ListedNode& node, std::string_view name);

/// "directory eu (0123abcd) at eu.example.net:24374"
[[nodiscard]] std::string node_text(const seal::ListedNode& node);

/// A line for each node that is added, changed or removed, and for each one that stays although
/// `vouched` lacks it.
[[nodiscard]] std::string change_text(const Nodes& before, const Nodes& after,
                                      const Nodes& vouched);

}  // namespace hearth::cli::trust
