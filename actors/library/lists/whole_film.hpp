#pragma once
// One version of a film as it plays: its parts on one timeline, with the sound files beside it.

#include "actors/library/lists/library_items.hpp"
#include "messages/home/rendition.hpp"

#include <vector>

namespace hearth::home {

struct StreamSource;

[[nodiscard]] FilmVersion version_holding(const LibraryItems& items, Slot video);
/// Returns the parts that play as one film with `video`, including `video`. The result is `video`
/// alone if their formats differ, or if a share link may not serve another part.
[[nodiscard]] FilmVersion joined_parts(const LibraryItems& items, Slot video);
/// The part that follows `video` but does not play as one film with it, or `no_slot`.
[[nodiscard]] Slot separate_next_part(const LibraryItems& items, Slot video);

/// Adds to `item` the film's later parts, external audio and versions, and the id under which lists
/// show it. If `video` is an external audio file or theme music, `item` gets the role `extra`.
void describe_whole_film(const LibraryItems& items, Slot video, Item& item);

/// Adds to the stream `source` the later parts and external audio or subtitles that `video` needs.
void add_film_sources(const LibraryItems& items, Slot video, const Rendition& rendition,
                      StreamSource& source);

}  // namespace hearth::home
