#pragma once
// A file that replaces another copy of its song or film in its folder is not new to the library.

#include "actors/library/entries/catalogue_store.hpp"

#include <cstdint>
#include <vector>

namespace hearth::home {

class MoveTracker;

/// The value for `GoneItem::recording`. It is stored, so after a change the files that are gone
/// by then no longer pass on their dates.
[[nodiscard]] std::uint64_t recording_hash(const CatalogueStore& store, Slot slot);

/// The files that may be later copies of the `deleted` ones. Call it before those are removed.
[[nodiscard]] std::vector<Slot> later_copies(const CatalogueStore& store,
                                             const std::vector<Slot>& deleted);

/// Those of `files` that replace an older one which is gone, each with that one's date. A file that
/// `moves` is about to find elsewhere is not gone.
[[nodiscard]] std::vector<CatalogueEntry> backdated_copies(const CatalogueStore& store,
                                                           const std::vector<Slot>& files,
                                                           const MoveTracker& moves);

}  // namespace hearth::home
