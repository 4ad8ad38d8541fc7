#pragma once
// When a song or film is replaced by another copy in its folder, the copy keeps the old added date.

#include "actors/library/entries/catalogue_store.hpp"

#include <cstdint>
#include <vector>

namespace hearth::home {

class MoveTracker;

/// Returns a hash that is equal for copies of a song or video in one folder, or zero for the rest.
/// It is stored in `GoneItem::recording`, so a new formula would not match earlier deletions.
[[nodiscard]] std::uint64_t recording_hash(const CatalogueStore& store, Slot slot);

/// Returns the entries that may replace a `deleted` file, and so inherit its added date: newer ones
/// with its track number and a similar duration. The `deleted` files must still be in `store`.
[[nodiscard]] std::vector<Slot> later_copies(const CatalogueStore& store,
                                             const std::vector<Slot>& deleted);

/// Returns those of `files` that replace an older, deleted copy, with the added date set to that
/// copy's. A file that a running scan has found at a new path (`moves`) does not count as deleted.
[[nodiscard]] std::vector<CatalogueEntry> backdated_copies(const CatalogueStore& store,
                                                           const std::vector<Slot>& files,
                                                           const MoveTracker& moves);

}  // namespace hearth::home
