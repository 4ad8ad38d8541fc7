#pragma once
// A file that replaces a copy of the same song or film in its folder inherits its added date.

#include "actors/library/entries/catalogue_store.hpp"

#include <cstdint>
#include <vector>

namespace hearth::home {

class MoveTracker;

/// Hashes what copies of one recording share, for `GoneItem::recording`. The value is stored, so
/// changing this function stops files that were deleted earlier from passing on their added dates.
[[nodiscard]] std::uint64_t recording_hash(const CatalogueStore& store, Slot slot);

/// Returns the files that may be newer copies of the `deleted` ones. Call it before their removal.
[[nodiscard]] std::vector<Slot> later_copies(const CatalogueStore& store,
                                             const std::vector<Slot>& deleted);

/// Returns the entries of `files` that replace an older, deleted copy, each with that copy's added
/// date. A file that `moves` is about to find elsewhere does not count as deleted.
[[nodiscard]] std::vector<CatalogueEntry> backdated_copies(const CatalogueStore& store,
                                                           const std::vector<Slot>& files,
                                                           const MoveTracker& moves);

}  // namespace hearth::home
