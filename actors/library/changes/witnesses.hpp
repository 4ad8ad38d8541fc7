#pragma once
// An album, artist, genre, month, series, season or folder is tracked across renames through one
// representative file, its witness. That file is the `parent` of the container in `KnownItems`.

#include "actors/library/lists/library_items.hpp"
#include "actors/library/marks/known_items.hpp"

namespace hearth::home {

/// Picks a file by which an album, artist or other `container` can be found again after a rename,
/// and saves the metadata of both in `known`.
void choose_witness(Ref container, const LibraryItems& items, KnownItems& known);

/// Makes `relink.to` the representative file of every container that `relink.from` represented.
void relink_witness(const Relink& relink, KnownItems& known);

/// Given a container's saved metadata, returns the one that now holds its representative file, or
/// zero. After a rename, that is the container's new id.
[[nodiscard]] ItemId holder_of_witness(const StoredEntry& described, const LibraryItems& items);

/// Of several albums with one title and artist, the oldest has the id derived from those names. If
/// another album has taken over `id` that way, this gives the displaced album a new id and returns
/// it. Otherwise it returns zero. `items` must cover the whole library.
[[nodiscard]] ItemId set_aside_displaced_album(const ItemId& id, const LibraryItems& items,
                                               KnownItems& known);

/// Likewise for one account, to which the known album `id` meant another album `before` its folders
/// were changed than it does `after`.
[[nodiscard]] ItemId set_aside_rescoped_album(const ItemId& id, const LibraryItems& before,
                                              const LibraryItems& after, KnownItems& known);

/// Whether the container with the saved metadata `described` exists again under its old id. It must
/// hold its representative file, unless that file has been replaced: then any namesake counts.
[[nodiscard]] bool has_returned(const StoredEntry& described, const LibraryItems& items);

}  // namespace hearth::home
