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

/// The files found to replace a lost one. At least one is a real file, not just a placeholder.
struct FoundSuccession : Succession {
  /// Placeholders for those episodes of a lost multi-episode file that have no new file yet.
  std::vector<CatalogueEntry> awaited = {};
};

/// Maps the id of each lost file to the files that replace it.
using Successions = std::map<ItemId, Succession>;

/// Searches the files that the caller sees for replacements of `former`, which they do not see.
/// `known` describes `former` if it is deleted. Returns nothing if there are none, or if `former`
/// is no film, episode or audiobook. `is_thorough` retries with a deleted video described as a scan
/// would today, which is too slow while answering a request.
[[nodiscard]] std::optional<FoundSuccession> find_succession(const LibraryItems& items,
                                                             const CatalogueStore* known,
                                                             const ItemId& former,
                                                             bool is_thorough);
/// A cheap pre-check of whether the new or changed file `changed` may replace the video `former`.
[[nodiscard]] bool may_succeed(const StoredEntry& former, const StoredEntry& changed);

/// Follows the recorded replacements of the item `former` to the items that the caller sees now.
/// The result's `heirs` is empty if there are none, or if the caller still sees `former`.
[[nodiscard]] Succession present_heirs(const LibraryItems& items, const ItemId& former);

/// Returns `entries` with each lost file exchanged for its replacements, each paired with its index
/// in `entries`. Adjacent entries that were merged into one file become one entry.
[[nodiscard]] std::vector<std::pair<ItemId, std::size_t>> with_heirs(
    const std::vector<ItemId>& entries, const Successions& successions);

}  // namespace hearth::home
