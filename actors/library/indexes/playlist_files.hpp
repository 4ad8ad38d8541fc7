#pragma once

#include "actors/library/entries/catalogue_store.hpp"
#include "actors/library/entries/slot_sets.hpp"

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

/// PlaylistFiles resolves the locations in playlist files to media files in one scope, the part of
/// the library that a user may see. A location that names no file exactly is matched by the end of
/// its path, ignoring case and normalisation. The index for that is built when it is first needed.
class PlaylistFiles {
 public:
  /// Updates the caches. Call it for each entry in `scope` that was added, changed or removed.
  void touch(const CatalogueStore& store, const LibraryScope& scope, Slot slot);
  /// The media file that a path in a playlist means, or `no_slot` if none or several fit best.
  [[nodiscard]] Slot locate(const CatalogueStore& store, const LibraryScope& scope, Slot playlist,
                            const std::string& location);
  [[nodiscard]] static Slot locate_exactly(const CatalogueStore& store, Slot playlist,
                                           const std::string& location);
  /// Whether the playlist seems to be a CD ripper's track list, which the list of playlists omits.
  [[nodiscard]] bool is_album_list(const CatalogueStore& store, Slot playlist);

 private:
  void index(const CatalogueStore& store, const LibraryScope& scope, Slot slot);
  [[nodiscard]] Slot find_similar(const CatalogueStore& store, Slot playlist,
                                  std::string_view path) const;

  /// Caches, by folder, the playlist files found to be a CD ripper's. There may be thousands.
  std::map<ItemId, std::set<Slot>> album_lists_;
  bool has_index_ = false;
  SlotIndex by_tail_;  ///< Media files by the last two components of their path.
  SparseSlots<bool> is_indexed_;
};

}  // namespace hearth::home
