#pragma once
// Pure functions for the changes that a join token permits in a node list. They touch only members:
// super-peers that a directory has added, which are absent from the root-signed list.

#include "messages/base/result.hpp"
#include "messages/seal/node_list.hpp"

#include <functional>
#include <vector>

namespace hearth::fleet {

[[nodiscard]] std::vector<NodeId> members_of(const seal::NodeList& list,
                                             const seal::NodeList& root_list);

/// Returns `list` with `member` added. `member` replaces its older entry, and any disconnected
/// member at the same address. Errors: `wrong_role` (it is no super-peer, or `root_list` has its
/// key), `already_exists` (the address is taken), `limit_reached`, `value_invalid`.
[[nodiscard]] Result<seal::NodeList> with_member(
    seal::NodeList list, const seal::NodeList& root_list, const seal::ListedNode& member,
    const std::function<bool(const NodeId&)>& is_connected);

/// Returns `list` without `members`. Fails with `wrong_role` if the root-signed list names one.
[[nodiscard]] Result<seal::NodeList> without_members(seal::NodeList list,
                                                     const seal::NodeList& root_list,
                                                     const std::vector<NodeId>& members);

/// Returns `signed_next` amended with the token-joined super-peers of `before` whose addresses are
/// free, so that no node sees a list without them. It is unchanged unless `next` is a newer
/// root-signed list with the same root keys, which `directory` may amend. Verify both lists first.
[[nodiscard]] Bytes keep_members(BytesView signed_before, const seal::NodeList& before,
                                 const Bytes& signed_next, const seal::NodeList& next,
                                 const seal::Identity& directory);

/// Gives `changed` the next revision, as signed by `directory`. Two directories never produce the
/// same version, so one of two concurrent amendments always wins everywhere.
[[nodiscard]] seal::NodeList next_revision(seal::NodeList changed, const NodeId& directory);

}  // namespace hearth::fleet
