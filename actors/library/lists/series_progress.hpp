#pragma once

#include "actors/library/lists/library_items.hpp"

#include <cstdint>
#include <map>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

namespace hearth::home {

/// The episodes of a series or a season, in no particular order. Empty for any other group.
[[nodiscard]] std::vector<Slot> episodes_in(const LibraryGroups& groups, Slot group);
[[nodiscard]] Slot series_holding(const LibraryGroups& groups, Slot season);

/// Lists the episodes of a series as they are watched. Specials that have no place come last.
[[nodiscard]] ListSource viewing_order_source(const LibraryItems& items, Slot series);

/// ViewingOrder finds the next episodes for one reply, and sorts each season once for all of them.
class ViewingOrder {
 public:
  /// The season less one, the number, and whether it is no special that goes before that number.
  using Place = std::tuple<std::uint32_t, std::uint64_t, bool>;

  explicit ViewingOrder(const LibraryItems& items) : items_(items) {}

  /// Returns the episode after `episode`, or `no_slot`. A special that is not placed in a season
  /// follows only specials. Files with the same numbers are skipped unless their title differs.
  [[nodiscard]] Slot after(Slot episode);

 private:
  [[nodiscard]] Slot first_in(Slot season, const StoredEntry& after);

  const LibraryItems& items_;
  std::map<Slot, std::vector<std::pair<Place, Slot>>> seasons_;
};

struct SeriesProgress {
  std::uint32_t episode_count = 0;
  std::uint32_t watched_count = 0;
  /// The episode to play next: the last played one if it is unfinished, else the first unwatched
  /// one after it (any, when rewatching), else the first unwatched one. The last played one may
  /// have been deleted. Specials that belong to no season count only if there is nothing else.
  Slot up_next = no_slot;
  bool continues = false;  ///< `up_next` comes after the episode that was played last.
  std::int64_t played_at_ms = 0;
};

/// Returns the series in which the caller has watched an episode that has since been deleted.
[[nodiscard]] std::set<Slot> series_with_deleted_episodes(const LibraryItems& items);

/// The watched episodes of a series or a season that were deleted. Empty for any other group.
[[nodiscard]] Refs deleted_episodes_in(const LibraryItems& items, Slot group);

/// Returns how much of the series or season `group` the caller has watched, and what to play next.
[[nodiscard]] SeriesProgress progress_in(const LibraryItems& items, Slot group);

}  // namespace hearth::home
