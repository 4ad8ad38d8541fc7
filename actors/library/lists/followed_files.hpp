#pragma once
// Lets an M3U or PLS file follow songs that move. The home stores which item each of the file's
// paths named when it was first found, as a playlist of `playlist_files_account`. From then on, the
// entries follow moved songs like those of any other playlist.

#include "actors/library/lists/library_items.hpp"

#include <vector>

namespace hearth::home {

struct FollowedFile {
  Playlist playlist;  ///< The playlist to store. Without items, the stored one is dropped.
  /// Placeholders for the playlist's paths that match no known file, to list them as missing.
  std::vector<CatalogueEntry> unknown = {};
};

/// Returns the M3U and PLS files whose stored playlist must be added, updated or dropped. `items`
/// must be the whole library.
[[nodiscard]] std::vector<FollowedFile> changed_playlist_files(const LibraryItems& items);

/// Returns an M3U or PLS file's visible entries in order, with deleted ones if `with_missing`.
[[nodiscard]] Refs entries_of_file(const LibraryItems& items, Slot playlist, bool with_missing);

}  // namespace hearth::home
