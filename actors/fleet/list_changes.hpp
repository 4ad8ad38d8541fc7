#pragma once
// What a join token may do to a node list. A member is a super-peer that a directory has added: it
// is in the amended list and not in the root's. Nothing here touches any other node. Pure.

#include "messages/base/result.hpp"
#include "messages/seal/node_list.hpp"

#include <functional>
#include <vector>

namespace hearth::fleet {

[[nodiscard]] std::vector<NodeId> members_of(const seal::NodeList& list,
                                             const seal::NodeList& root_list);

/// Returns `list` with `member`. It takes the place of its own older entry, and of a member at the
/// same address that `is_connected` denies. Errors: `wrong_role` (the root lists the key),
/// `already_exists` (the address is taken), `limit_reached`, `value_invalid`.
[[nodiscard]] Result<seal::NodeList> with_member(
    seal::NodeList list, const seal::NodeList& root_list, const seal::ListedNode& member,
    const std::function<bool(const NodeId&)>& is_connected);

/// Errors: `wrong_role` (the root lists one of them).
[[nodiscard]] Result<seal::NodeList> without_members(seal::NodeList list,
                                                     const seal::NodeList& root_list,
                                                     const std::vector<NodeId>& members);

/// Returns the root's new list `next` as `directory` amends it to keep the members of `before`, so
/// that no node ever sees a list without them. Returns it unchanged if there are none, if it has
/// other root keys or members of its own, or if `directory` may not amend it. Both are verified.
[[nodiscard]] Bytes keep_members(BytesView signed_before, const seal::NodeList& before,
                                 const Bytes& signed_next, const seal::NodeList& next,
                                 const seal::Identity& directory);

/// Gives `changed` the next revision, as signed by `directory`. Two directories never produce the
/// same version, so one of two concurrent amendments always wins everywhere.
[[nodiscard]] seal::NodeList next_revision(seal::NodeList changed, const NodeId& directory);

}  // namespace hearth::fleet
