#pragma once
// One version of a film as it plays: its parts on one timeline, with the sound files beside it.

#include "actors/library/lists/library_items.hpp"
#include "messages/home/rendition.hpp"

#include <vector>

namespace hearth::home {

struct StreamSource;

/// Returns all parts of the film's version that contains `video`.
[[nodiscard]] FilmVersion version_holding(const LibraryItems& items, Slot video);
/// Returns the parts that play as one film with `video`, including `video`. If their formats
/// differ, they cannot be joined, and the result is `video` alone.
[[nodiscard]] FilmVersion joined_parts(const LibraryItems& items, Slot video);
/// The part that follows `video` but does not play as one film with it, or `no_slot`.
[[nodiscard]] Slot separate_next_part(const LibraryItems& items, Slot video);

/// Adds the video's card, later parts, external audio files and versions to `item`. If `video` is
/// an external audio file or theme music, `item` becomes an extra.
void describe_whole_film(const LibraryItems& items, Slot video, Item& item);

/// Extends `source`, which is the file of `video` or its subtitle, to cover the whole film.
void add_film_sources(const LibraryItems& items, Slot video, const Rendition& rendition,
                      StreamSource& source);

}  // namespace hearth::home
