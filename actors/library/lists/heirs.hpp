#pragma once
// Which files hold a film, an episode or an audiobook when a caller no longer sees the one that
// their data names. The new files may be cut differently: one into several, or several into one.

#include "actors/library/lists/library_items.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace hearth::home {

/// A succession that is not recorded yet. At least one of its heirs is a file.
struct FoundSuccession : Succession {
  /// Describes the heirs that are no files: episodes that have yet to arrive.
  std::vector<CatalogueEntry> awaited = {};
};

/// By the id of the former file.
using Successions = std::map<ItemId, Succession>;

/// Looks in the caller's scope for the heirs of a file outside of it. `known` describes the file
/// if it is gone. Nothing: there are none, or it is neither a film, an episode nor a book.
/// `is_thorough` also completes the description of a missing video, which is too slow for an
/// answer.
[[nodiscard]] std::optional<FoundSuccession> find_succession(const LibraryItems& items,
                                                             const CatalogueStore* known,
                                                             const ItemId& former,
                                                             bool is_thorough);
/// A quick test: whether a change of the entry `changed` may have given the video `former` an heir.
[[nodiscard]] bool may_succeed(const StoredEntry& former, const StoredEntry& changed);

/// Joins the caller's recorded successions from `former` to the items that they see now. The result
/// has no heirs if there are none, or if they see `former` itself.
[[nodiscard]] Succession present_heirs(const LibraryItems& items, const ItemId& former);

/// The entries of a list, with heirs in place of their former files, and each with its former
/// place. Neighbours that were merged into one file become one entry.
[[nodiscard]] std::vector<std::pair<ItemId, std::size_t>> with_heirs(
    const std::vector<ItemId>& entries, const Successions& successions);

}  // namespace hearth::home
