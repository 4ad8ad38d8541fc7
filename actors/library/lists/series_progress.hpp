#pragma once
// The order in which episodes are watched, and how far one caller has come.

#include "actors/library/lists/library_items.hpp"

#include <cstdint>
#include <set>
#include <vector>

namespace hearth::home {

/// The episodes of a series or a season, in no particular order. Empty for any other group.
[[nodiscard]] std::vector<Slot> episodes_in(const LibraryGroups& groups, Slot group);
/// The series of a season.
[[nodiscard]] Slot series_holding(const LibraryGroups& groups, Slot season);

/// The episode after `episode`, or `no_slot`. A special without a place in a season follows only
/// specials, and files with the same numbers are passed over unless they have another title.
[[nodiscard]] Slot episode_after(const LibraryItems& items, Slot episode);

struct SeriesProgress {
  std::uint32_t episode_count = 0;
  std::uint32_t watched_count = 0;
  /// The one that was played last if it is unfinished, else the first unwatched one after it, else
  /// the first unwatched one. After a second viewing it is the next one, watched or not. The last
  /// one may have been deleted. Specials without a place count only where there is nothing else.
  Slot up_next = no_slot;
  bool continues = false;  ///< `up_next` follows the one that was played last.
  std::int64_t played_at_ms = 0;
};

/// The series of which the caller has watched an episode that is gone.
[[nodiscard]] std::set<Slot> series_with_deleted_episodes(const LibraryItems& items);

/// The watched episodes of a series or a season that are gone. Empty for any other group.
[[nodiscard]] Refs deleted_episodes_in(const LibraryItems& items, Slot group);

/// `group` is a series or a season.
[[nodiscard]] SeriesProgress progress_in(const LibraryItems& items, Slot group);

}  // namespace hearth::home
