#pragma once
// Library items as the specification's types.

#include "messages/home/item.hpp"
#include "nodes/home/subsonic/element.hpp"

#include <string>

namespace hearth::subsonic {

/// Audio and video. The protocol has no type for photos.
[[nodiscard]] bool is_playable(const home::Item& item);
[[nodiscard]] bool is_folder(const home::Item& item);
/// The account's, or a file.
[[nodiscard]] bool is_playlist(const home::Item& item);

/// Rounded, and at least 1 for anything that has a duration.
[[nodiscard]] std::uint64_t seconds_of(std::uint64_t duration_ms);

/// The id of its picture, or nothing. Apps cache covers by it, so it ends in "-" and a number that
/// changes with the picture.
[[nodiscard]] std::string cover_art_id(const home::Item& item);

/// A relative path made from the tags, under which apps store downloads. No part of it is empty,
/// begins with a dot or contains a separator.
[[nodiscard]] std::string download_path(const home::Item& file);

/// Child: a song, a film, or any container as a directory.
[[nodiscard]] Element child_of(Format format, const home::Item& item);
/// AlbumID3, without songs.
[[nodiscard]] Element album_of(Format format, const home::Item& album);
/// ArtistID3, without albums.
[[nodiscard]] Element artist_of(Format format, const home::Item& artist);
/// Artist: an artist or a top-level folder, for apps that browse by folder.
[[nodiscard]] Element index_entry_of(Format format, const home::Item& item);

using Describe = Element (*)(Format, const home::Item&);

}  // namespace hearth::subsonic
