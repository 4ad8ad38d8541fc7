#pragma once
// Decides a file's added date. A copy that replaces a song or film in its folder keeps the old one.

#include "actors/library/catalogue/scan_ports.hpp"
#include "actors/library/entries/catalogue_store.hpp"

#include <cstdint>
#include <limits>
#include <string>
#include <vector>

namespace hearth::home {

class MoveTracker;

inline constexpr auto not_scanned_yet = std::numeric_limits<std::int64_t>::max();

/// When a media folder was first scanned (Unix ms): its folders' earliest added date, or zero.
[[nodiscard]] std::int64_t first_scan_of(const std::string& folder, const CatalogueStore& store);

/// Returns the "date added" for a newly found file: usually `now`. A file that is known to predate
/// its media folder's first scan is not new to its owner, so it gets its mtime instead.
[[nodiscard]] WallTime time_added(const FileSeen& file, std::int64_t first_scan_ms, WallTime now);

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
