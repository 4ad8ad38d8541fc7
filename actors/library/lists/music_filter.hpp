#pragma once
// Separates music from what shares its lists: audiobooks, their authors, videos and photo albums.

#include "actors/library/lists/library_lists.hpp"

namespace hearth::home {

/// Whether `ref` is a person's playlist with photos or clips, and with no other file that exists.
[[nodiscard]] bool is_photo_album(const LibraryItems& items, Ref ref);

/// Whether to filter out non-music. `only_music` affects built-in views except root, mix and top.
[[nodiscard]] bool asks_for_music(const ListChoice& choice);

/// Opens the list that `choice` describes, reduced to its music and in the same order.
[[nodiscard]] OpenList open_music_list(const LibraryItems& items, const ListChoice& choice);

}  // namespace hearth::home
