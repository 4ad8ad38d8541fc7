#pragma once
// Marks (favourites, ratings, plays) are shared by a film's files, and by a series' or season's ids
// from earlier releases. Each mark is stored under the id that got it, and merged when read.

#include "actors/library/lists/library_items.hpp"
#include "messages/home/personal_events.hpp"

#include <optional>

namespace hearth::home {

/// Returns the series or season that now holds the episodes of the former group `id`, or `no_slot`.
[[nodiscard]] Slot group_formerly(const LibraryItems& items, const ItemId& id);

/// Returns the audiobook whose single resume position `item` shares, or `no_slot`. Files with
/// neither an album nor a track number are excluded, as they may be several books in one folder.
[[nodiscard]] Slot book_of(const LibraryItems& items, const ItemId& item);

/// Returns the merged marks of `ref`, or nothing if it shares its marks with no other id.
[[nodiscard]] std::optional<PersonalMarks> shared_marks(const LibraryItems& items, Ref ref);
/// Returns what lists such as the favourites show for `ref`: its film's card, or else `ref` itself.
[[nodiscard]] Ref listed_for_marks(const LibraryItems& items, Ref ref);

/// Rewrites a change of marks so that it reaches all ids that share them. A film then keeps its
/// marks whichever version is deleted, and no old mark outlives its removal.
void spread_marks(PersonalChanged& event, const LibraryItems& items);

}  // namespace hearth::home
