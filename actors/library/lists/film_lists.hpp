#pragma once

#include "actors/library/indexes/sorted_list.hpp"
#include "actors/library/lists/library_items.hpp"

namespace hearth::home {

/// The videos with one role: films by title, episodes by series, and clips the newest first.
[[nodiscard]] ListSource videos_source(const LibraryItems& items, VideoRole role);
/// The extras of a film, an episode's season, a season or a series. A zero `film` gives all.
[[nodiscard]] ListSource extras_source(const LibraryItems& items, const ItemId& film);
/// The next episode of each series whose last played one is finished, most recently played first.
[[nodiscard]] ListSource next_up_source(const LibraryItems& items);
/// The seasons of a series, or the episodes of a season.
[[nodiscard]] ListSource series_source(const LibraryItems& items, Slot group);

}  // namespace hearth::home
