#pragma once
// Lets a playlist file follow songs that move. The home stores which item each location meant when
// it was first found, as a playlist of `playlist_files_account`. From then on the entry is relinked
// like that of any other playlist.

#include "actors/library/lists/library_items.hpp"

#include <vector>

namespace hearth::home {

struct FollowedFile {
  Playlist playlist;  ///< It has no items if the file is gone or no longer a playlist.
  /// Describes the locations that have never matched a file, so that they are listed as missing.
  std::vector<CatalogueEntry> unknown = {};
};

/// Returns the playlist files whose stored playlists are outdated. `items` is the whole library.
[[nodiscard]] std::vector<FollowedFile> changed_playlist_files(const LibraryItems& items);

/// The files of an M3U or PLS file that the caller sees, in order and with repeats.
[[nodiscard]] Refs entries_of_file(const LibraryItems& items, Slot playlist, bool with_missing);

}  // namespace hearth::home
