#pragma once
// The song lists that follow a person's ratings, favourites and plays: top songs and random mixes.

#include "actors/library/lists/library_items.hpp"

#include <cstddef>
#include <cstdint>

namespace hearth::home {

inline constexpr std::size_t chosen_songs_max = 500;

/// Up to `chosen_songs_max` songs in the item `like`, by plays and then by rating and favourite
/// flag. If `like` is zero, unknown or too large to expand, the whole library is used.
[[nodiscard]] ListSource top_source(const LibraryItems& items, const ItemId& like);

/// Songs that share an artist, a genre or a playlist with the songs of `like`, or else any songs,
/// in a random order from `seed`. Closer and better liked songs tend to come first.
[[nodiscard]] ListSource mix_source(const LibraryItems& items, const ItemId& like,
                                    std::uint32_t seed);

[[nodiscard]] const LibraryGroup* genre_with_id(const LibraryItems& items, const ItemId& id);

/// Returns the caller's rating in stars, or else the rating in the file's tags.
[[nodiscard]] std::uint8_t stars_of(const LibraryItems& items, Ref ref);

}  // namespace hearth::home
