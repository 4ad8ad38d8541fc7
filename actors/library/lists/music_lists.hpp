#pragma once

#include "actors/library/lists/library_items.hpp"
#include "messages/home/views.hpp"

#include <cstdint>
#include <string_view>

namespace hearth::home {

/// The artists that have one of the bits in `roles`, ordered by their sort names.
[[nodiscard]] ListSource artists_source(const LibraryItems& items, std::uint32_t roles);
/// Lists albums by title, or newest first for `recent_albums`. `audiobooks` lists only audiobooks.
[[nodiscard]] ListSource albums_view_source(const LibraryItems& items, View view);
/// The tracks by title. If `genre_id` names a genre, only that genre's tracks are listed.
[[nodiscard]] ListSource tracks_source(const LibraryItems& items, bool with_audiobooks,
                                       const ItemId& genre_id);
/// Lists the artist's own albums, then guest appearances, then albums with other credits such as
/// composer. Each section is in the order of first release, with untitled albums last.
[[nodiscard]] ListSource artist_albums_source(const LibraryItems& items,
                                              const LibraryGroup& artist);

/// Returns the file's sort title tag, or else its title. A film's title loses its leading article.
[[nodiscard]] std::string_view sort_title_of(const CatalogueStore& store, Slot file);
[[nodiscard]] std::string_view sort_artist_of(const CatalogueStore& store, Slot file);

}  // namespace hearth::home
