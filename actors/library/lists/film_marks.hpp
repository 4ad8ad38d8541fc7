#pragma once
// A user's marks (favourite, rating, plays, position) are shared by the files of a film, by the
// names of a file, and by the current and former ids of a series or season. They are stored by id,
// and merged when read.

#include "actors/library/lists/library_items.hpp"
#include "messages/home/personal_events.hpp"

#include <optional>

namespace hearth::home {

/// Returns the series or season that had `id` before an upgrade or online lookup, or `no_slot`.
[[nodiscard]] Slot group_formerly(const LibraryItems& items, const ItemId& id);

/// Returns the audiobook that the file `item` is part of, or `no_slot`. A file with neither an
/// album tag nor a track number is part of none, because its folder may hold several books.
[[nodiscard]] Slot book_of(const LibraryItems& items, const ItemId& item);

/// Returns the user's favourite, rating, plays and position, merged over all files of a film or all
/// present and former ids of a series or season. Returns nothing if `ref` has no such other id.
[[nodiscard]] std::optional<PersonalMarks> shared_marks(const LibraryItems& items, Ref ref);
/// If `ref` is a secondary version or part that shares the user's marks (such as favourite) with
/// its film, returns the file that represents the film in lists. Otherwise returns `ref`.
[[nodiscard]] Ref listed_for_marks(const LibraryItems& items, Ref ref);

/// Extends a change of a favourite, rating or play count to a film's other files or a series' other
/// ids, so that deleting one loses or revives nothing. A mere position update is not copied.
void spread_marks(PersonalChanged& event, const LibraryItems& items);

}  // namespace hearth::home
