#pragma once

#include "actors/library/indexes/sorted_list.hpp"
#include "actors/library/lists/library_items.hpp"

namespace hearth::home {

/// The videos with `role`: films by title, episodes by series, clips newest first, extras by path.
[[nodiscard]] ListSource videos_source(const LibraryItems& items, VideoRole role);
/// The extras of `film`: a film, series, season or episode (for its season). Zero gives all extras.
[[nodiscard]] ListSource extras_source(const LibraryItems& items, const ItemId& film);
/// The next episode of each series in which the caller finished the episode that they played last,
/// unless they have hidden the series. The most recently played series comes first.
[[nodiscard]] ListSource next_up_source(const LibraryItems& items);
/// The seasons of a series, or the episodes of a season.
[[nodiscard]] ListSource series_source(const LibraryItems& items, Slot group);

}  // namespace hearth::home
