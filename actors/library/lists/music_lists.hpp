#pragma once
// The lists of artists, albums and tracks.

#include "actors/library/lists/library_items.hpp"
#include "messages/home/views.hpp"

#include <cstdint>
#include <string_view>

namespace hearth::home {

/// The artists that have one of `roles`, by their sort names.
[[nodiscard]] ListSource artists_source(const LibraryItems& items, std::uint32_t roles);
/// `view` is `albums`, `recent_albums` or `audiobooks`.
[[nodiscard]] ListSource albums_view_source(const LibraryItems& items, View view);
/// If `genre_id` is that of a genre, only its tracks.
[[nodiscard]] ListSource tracks_source(const LibraryItems& items, bool with_audiobooks,
                                       const ItemId& genre_id);
/// The artist's own albums and appearances come before its other credits. Each are in the order of
/// their first release.
[[nodiscard]] ListSource artist_albums_source(const LibraryItems& items,
                                              const LibraryGroup& artist);

/// What a file is sorted by as `SortField::title` and as `SortField::artist`.
[[nodiscard]] std::string_view sort_title_of(const CatalogueStore& store, Slot file);
[[nodiscard]] std::string_view sort_artist_of(const CatalogueStore& store, Slot file);

}  // namespace hearth::home
