#pragma once
// The fields that tags fill. OpenSubsonic's are present even when they are empty, because that is
// how an app learns that a server supports them.

#include "messages/home/item.hpp"
#include "nodes/home/subsonic/element.hpp"

namespace hearth::subsonic {

/// To a Child.
void add_song_tags(Format format, Element& child, const home::Item& song);
/// To a Child.
void add_album_child_tags(Format format, Element& child, const home::Item& album);
/// To an AlbumID3.
void add_album_tags(Format format, Element& element, const home::Item& album);
/// To an ArtistID3.
void add_artist_tags(Format format, Element& element, const home::Item& artist);

}  // namespace hearth::subsonic
