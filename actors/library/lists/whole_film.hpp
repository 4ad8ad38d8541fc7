#pragma once
// One version of a film as it plays: its parts on one timeline, with the sound files beside it.

#include "actors/library/lists/library_items.hpp"
#include "messages/home/rendition.hpp"

#include <vector>

namespace hearth::home {

struct StreamSource;

/// All parts of the version that has `video`.
[[nodiscard]] FilmVersion version_holding(const LibraryItems& items, Slot video);
/// The parts that play as one film with `video`, which is among them. Parts in different formats
/// do not, and then this is `video` alone.
[[nodiscard]] FilmVersion joined_parts(const LibraryItems& items, Slot video);
/// The part that follows `video` but does not play as one film with it, or `no_slot`.
[[nodiscard]] Slot separate_next_part(const LibraryItems& items, Slot video);

/// Adds its card, its later parts, its sound files and its versions to the item of a video.
/// A sound file or theme music becomes an extra.
void describe_whole_film(const LibraryItems& items, Slot video, Item& item);

/// Makes `source`, which is the file of `video` or its subtitle, that of the whole film.
void add_film_sources(const LibraryItems& items, Slot video, const Rendition& rendition,
                      StreamSource& source);

}  // namespace hearth::home
