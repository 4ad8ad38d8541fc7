#pragma once

#include "actors/library/lists/library_items.hpp"

#include <vector>

namespace hearth::home {

/// Whether `track` itself, and not only its album, belongs to the artist or genre `holder`.
[[nodiscard]] bool is_track_of(const LibraryItems& items, const LibraryGroup& holder, Slot track);

/// Replaces each container among `ids` by its files, recursively and in listing order. An artist or
/// a genre yields only its own tracks of an album that it shares with others. Covers are left out.
/// Errors: as `LibraryItems::look_up`, and `value_invalid` for more than `playlist_items_max`
/// files.
[[nodiscard]] Result<std::vector<ItemId>> expand_containers(const LibraryItems& items,
                                                            const std::vector<ItemId>& ids);

}  // namespace hearth::home
