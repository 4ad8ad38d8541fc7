#pragma once
// The trust root's word on which nodes are the service. Source: docs/dev/formats/node_list.md.

#include "messages/base/ids.hpp"
#include "messages/base/result.hpp"
#include "messages/base/shared_vector.hpp"
#include "messages/base/types.hpp"
#include "messages/seal/endpoint.hpp"
#include "messages/seal/identity.hpp"

#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace hearth::limits {

inline constexpr std::size_t node_list_bytes_max = 512U << 10U;
inline constexpr std::size_t nodes_max = 2048;  ///< Of a node list.
inline constexpr std::size_t endpoints_per_node_max = 4;
inline constexpr std::size_t host_bytes_max = 253;  ///< RFC 1035.
inline constexpr std::size_t region_bytes_max = 16;

}  // namespace hearth::limits

namespace hearth::seal {

struct ListedNode {
  PublicKeys keys;
  Role role = Role::none;         ///< directory or super_peer.
  std::string region;             ///< 1 to 16 of a-z, 0-9, '-'.
  std::vector<Endpoint> control;  ///< 1 to 4.
  std::vector<Endpoint> data;     ///< Of a super-peer: 1 to 4; else none.
  bool issues_tickets = false;    ///< Directories only.
  friend bool operator==(const ListedNode&, const ListedNode&) = default;

  [[nodiscard]] NodeId id() const;
};

/// Orders the lists of one cluster. A root's list outranks every amendment of an earlier one, and
/// an amendment that changes something outranks every mere renewal.
struct NodeListVersion {
  std::uint64_t serial = 0;
  std::uint64_t revision = 0;
  WallTime not_after;
  friend auto operator<=>(const NodeListVersion&, const NodeListVersion&) = default;
};

/// A node list as it was signed.
using SignedListBytes = SharedVector<std::uint8_t>;

struct NodeList {
  std::uint64_t serial = 0;  ///< Only grows.
  WallTime not_after;
  SharedVector<ListedNode> nodes;  ///< 1 to `limits::nodes_max`, no key twice.
  /// Above zero, the root lets the listed directories amend the list and renew it for this long.
  Millis lease{0};
  /// Counts the amendments of this serial that changed more than `not_after`.
  std::uint64_t revision = 0;
  /// The public key of the invitation that a new account needs. Zero lets anybody sign up.
  SigningKey sign_up_key = {};
  friend bool operator==(const NodeList&, const NodeList&) = default;

  [[nodiscard]] bool is_delegated() const { return lease > Millis{0}; }
  [[nodiscard]] NodeListVersion version() const { return {serial, revision, not_after}; }

  /// Null when the list does not know `id`. Goes through the list and hashes: for rare questions.
  [[nodiscard]] const ListedNode* find(const NodeId& id) const;
};

/// Whether all bounds hold; does not look at `not_after`. Errors: `value_invalid`, the detail says
/// which node and what.
[[nodiscard]] Result<void> check_node_list(const NodeList& list);

/// Precondition: `check_node_list(list)` is good.
[[nodiscard]] Bytes sign_node_list(const NodeList& list, const SecretKey& root_seed);

/// Signs `amended` with the key of `directory`, under the delegation that the verified
/// `signed_list` carries. Only the super-peers, `not_after`, `revision` and `sign_up_key` may
/// differ. Errors: `not_allowed` (no delegation, or it does not cover the change), `value_invalid`.
[[nodiscard]] Result<Bytes> amend_node_list(BytesView signed_list, const NodeList& amended,
                                            const Identity& directory);

/// Takes a root's list or an amendment of one; an amendment beyond its delegation is `not_allowed`.
/// Either root key may have signed. Errors: `message_malformed`, `identity_unknown` (signature),
/// `value_invalid` (over, duplicates, bounds; the detail says which).
[[nodiscard]] Result<NodeList> verify_node_list(BytesView signed_list,
                                                const std::vector<SigningKey>& roots, WallTime now);

/// True for 1 to 16 of a-z, 0-9 and '-'.
[[nodiscard]] bool is_region(std::string_view region);

}  // namespace hearth::seal
