#pragma once
// The marks that several ids share: those of a film's files, and those of a series or a season that
// an earlier release listed as several. Each is stored where it was made, and merged when read.

#include "actors/library/lists/library_items.hpp"
#include "messages/home/personal_events.hpp"

#include <optional>

namespace hearth::home {

/// The series or season that has the episodes of the one that had `id`, or `no_slot`.
[[nodiscard]] Slot group_formerly(const LibraryItems& items, const ItemId& id);

/// The audiobook whose one place `item` shares, or `no_slot`. Files with neither an album nor a
/// number may be several books in one folder.
[[nodiscard]] Slot book_of(const LibraryItems& items, const ItemId& item);

/// Nothing if `ref` shares its marks with no other id.
[[nodiscard]] std::optional<PersonalMarks> shared_marks(const LibraryItems& items, Ref ref);
/// What a list of marks shows for a marked item: the card of a film, and else the item itself.
[[nodiscard]] Ref listed_for_marks(const LibraryItems& items, Ref ref);

/// Rewrites a change of marks so that it reaches all ids that share them. A film then keeps its
/// marks whichever version is deleted, and no old mark outlives its removal.
void spread_marks(PersonalChanged& event, const LibraryItems& items);

}  // namespace hearth::home
