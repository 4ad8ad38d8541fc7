#pragma once
// An album, artist, genre, month, series, season or folder is followed by one of its files, its
// witness. That file is the `parent` in the container's description.

#include "actors/library/lists/library_items.hpp"
#include "actors/library/marks/known_items.hpp"

namespace hearth::home {

/// Describes the container and its witness in `known`.
void choose_witness(Ref container, const LibraryItems& items, KnownItems& known);

/// Makes the file `relink.to` the witness wherever `relink.from` was.
void relink_witness(const Relink& relink, KnownItems& known);

/// The container that holds the witness in place of the `described` one now, or zero.
[[nodiscard]] ItemId holder_of_witness(const StoredEntry& described, const LibraryItems& items);

/// The oldest of several albums with one title and artist has their plain id. If a namesake has
/// taken that of the known album `id`, this gives the former album an id of its own, and returns
/// it. Otherwise it returns zero. `items` are those of the whole library.
[[nodiscard]] ItemId set_aside_displaced_album(const ItemId& id, const LibraryItems& items,
                                               KnownItems& known);

/// Whether a container that has left its marks to another is there again. One that was renamed is
/// not, if a namesake has only taken its former name.
[[nodiscard]] bool has_returned(const StoredEntry& described, const LibraryItems& items);

}  // namespace hearth::home
