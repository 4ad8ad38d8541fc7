#pragma once
// The lists that are chosen by a person's taste: top songs, mixes and what is rated.

#include "actors/library/lists/library_items.hpp"

#include <cstddef>
#include <cstdint>

namespace hearth::home {

inline constexpr std::size_t chosen_songs_max = 500;

/// The songs of `like`, or of the whole library if it is zero: the most played first, and then by
/// rating and favourites.
[[nodiscard]] ListSource top_source(const LibraryItems& items, const ItemId& like);

/// Songs that share an artist, a genre or a playlist with those of `like`, in an order that `seed`
/// draws. The closer and the better liked tend to come first. If there are none, any song will do.
[[nodiscard]] ListSource mix_source(const LibraryItems& items, const ItemId& like,
                                    std::uint32_t seed);

/// Null unless `id` is that of a genre.
[[nodiscard]] const LibraryGroup* genre_with_id(const LibraryItems& items, const ItemId& id);

/// The stars that the caller gave, or else those of the file's tags.
[[nodiscard]] std::uint8_t stars_of(const LibraryItems& items, Ref ref);

}  // namespace hearth::home
