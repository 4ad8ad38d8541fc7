#pragma once
// A file that replaces a copy of the same song or film in its folder inherits its added date.

#include "actors/library/entries/catalogue_store.hpp"

#include <cstdint>
#include <vector>

namespace hearth::home {

class MoveTracker;

/// Hashes what copies of a song or video in one folder share, or returns zero for other entries.
/// The hash is stored in `GoneItem::recording`, so a new formula would not match old deletions.
[[nodiscard]] std::uint64_t recording_hash(const CatalogueStore& store, Slot slot);

/// Returns the entries that may be newer copies of the `deleted` files, which must still be stored.
[[nodiscard]] std::vector<Slot> later_copies(const CatalogueStore& store,
                                             const std::vector<Slot>& deleted);

/// Returns the entries of `files` that replace an older, deleted copy, each with that copy's added
/// date. A file that `moves` is about to find elsewhere does not count as deleted.
[[nodiscard]] std::vector<CatalogueEntry> backdated_copies(const CatalogueStore& store,
                                                           const std::vector<Slot>& files,
                                                           const MoveTracker& moves);

}  // namespace hearth::home
