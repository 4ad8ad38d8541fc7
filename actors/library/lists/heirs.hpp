#pragma once
// Finds the heirs (replacement files) of a film, episode or audiobook that a caller's data names
// but the caller no longer sees. One file may have been split into several, or several merged.

#include "actors/library/lists/library_items.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace hearth::home {

/// A succession that is not recorded yet. At least one of its heirs is a file.
struct FoundSuccession : Succession {
  /// Placeholders for the heirs that have no file yet: episodes that are still to arrive.
  std::vector<CatalogueEntry> awaited = {};
};

/// The keys are the ids of the replaced files.
using Successions = std::map<ItemId, Succession>;

/// Searches the caller's scope for the heirs of the file `former`, which is outside it. `known`
/// describes the file if it is gone. Returns nothing if there are no heirs, or if it is no film,
/// episode or book. `is_thorough` also identifies a missing video anew, which is too slow while
/// answering a request.
[[nodiscard]] std::optional<FoundSuccession> find_succession(const LibraryItems& items,
                                                             const CatalogueStore* known,
                                                             const ItemId& former,
                                                             bool is_thorough);
/// A quick test: whether a change of the entry `changed` may have given the video `former` an heir.
[[nodiscard]] bool may_succeed(const StoredEntry& former, const StoredEntry& changed);

/// Follows the caller's chain of recorded successions from `former` to the items that they see now.
/// The result has no heirs if there are none, or if the caller sees `former` itself.
[[nodiscard]] Succession present_heirs(const LibraryItems& items, const ItemId& former);

/// Returns `entries` with each replaced file exchanged for its heirs, and each with its index in
/// `entries`. Adjacent entries that were merged into one file become one entry.
[[nodiscard]] std::vector<std::pair<ItemId, std::size_t>> with_heirs(
    const std::vector<ItemId>& entries, const Successions& successions);

}  // namespace hearth::home
