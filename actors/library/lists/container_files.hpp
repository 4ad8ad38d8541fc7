#pragma once

#include "actors/library/lists/library_items.hpp"

#include <vector>

namespace hearth::home {

/// Whether `track` has the artist or genre `holder`. Other tracks of its album may not.
[[nodiscard]] bool is_track_of(const LibraryItems& items, const LibraryGroup& holder, Slot track);

/// Replaces each container among `ids` by its files, recursively and in listing order, without
/// cover pictures. An artist or a genre yields only the tracks whose tags name it. Errors: as
/// `LibraryItems::look_up`, and `value_invalid` above `playlist_items_max` files or too much work.
[[nodiscard]] Result<std::vector<ItemId>> expand_containers(const LibraryItems& items,
                                                            const std::vector<ItemId>& ids);

}  // namespace hearth::home
