#pragma once
// The chain of root changes that stands before a signed node list once a root key was replaced.
// Pure. Source: docs/dev/formats/node_list.md.

#include "messages/seal/node_list.hpp"

#include <array>
#include <cstdint>
#include <span>
#include <vector>

namespace hearth::seal {

using RootKeys = std::vector<SigningKey>;

inline constexpr std::size_t roots_per_generation = 2;
inline constexpr std::size_t root_changes_max = 64;

/// The operator signs the lists of each generation with serials from this one up to that of the
/// next, so that no earlier list of a key that stays can be replayed behind a later chain.
[[nodiscard]] constexpr std::uint64_t first_serial_of(std::size_t generation) {
  return generation * std::uint64_t{1'000'000'000'000};
}

/// The views point into the caller's bytes.
struct ListParts {
  BytesView changes;  ///< Empty if there is no whole chain.
  BytesView list;     ///< A root's list or an amendment, which every release reads.
};

// These five only parse. What they return counts once `verify_node_list` has accepted the list.

[[nodiscard]] ListParts split_root_changes(BytesView signed_list);
/// The number of changes in the chain.
[[nodiscard]] std::size_t generation_of(BytesView signed_list);
/// The root keys of each generation, oldest first. Without a chain, that is only `pinned`.
[[nodiscard]] std::vector<RootKeys> root_history(BytesView signed_list, const RootKeys& pinned);
/// `list` behind the chain of `known`, unless it has a chain of its own.
[[nodiscard]] Bytes with_root_changes(BytesView list, BytesView known);
/// Whether the chain of `offered` is that of `known`, or an extension of it.
[[nodiscard]] bool continues_roots(BytesView offered, BytesView known);

/// Whether the verified list `offered` replaces `known`. A longer chain wins whatever the versions
/// are, and one that does not continue the known chain never does.
[[nodiscard]] bool outranks(BytesView offered, const NodeListVersion& offered_version,
                            BytesView known, const NodeListVersion& known_version);

/// Returns the keys that may sign the list, if the chain leads to them from `pinned`.
/// Errors: `identity_unknown`.
[[nodiscard]] Result<RootKeys> verify_root_changes(BytesView signed_list, const RootKeys& pinned);

/// Returns the chain of `signed_list` with one more change, to the keys `next`. Nodes follow it by
/// themselves only if `present` has both keys in force. Preconditions: `pinned` has two keys, and
/// the chain has fewer than `root_changes_max` changes.
[[nodiscard]] Bytes add_root_change(BytesView signed_list, const RootKeys& pinned,
                                    std::span<const Identity> present,
                                    const std::array<Identity, roots_per_generation>& next);

}  // namespace hearth::seal
