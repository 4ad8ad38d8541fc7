#pragma once

#include "actors/library/catalogue_store.hpp"
#include "actors/library/slot_sets.hpp"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

/// PlaylistFiles resolves the locations in playlist files to the media files of one scope. A
/// location that names no file exactly is matched by the end of its path, without regard to case
/// and normalisation. The index for that is built when it is first needed.
class PlaylistFiles {
 public:
  /// Says that an entry of the scope was added, changed or removed.
  void touch(const CatalogueStore& store, const LibraryScope& scope, Slot slot);
  /// In the playlist's order, with repeats, and without the locations that match no file or
  /// several.
  const std::vector<Slot>& resolve(const CatalogueStore& store, const LibraryScope& scope,
                                   Slot playlist);

 private:
  void index(const CatalogueStore& store, const LibraryScope& scope, Slot slot);
  [[nodiscard]] Slot find_similar(const CatalogueStore& store, Slot playlist,
                                  std::string_view path) const;

  std::map<Slot, std::vector<Slot>> resolved_;
  bool has_index_ = false;
  SlotIndex by_tail_;  ///< By the last two components of the path.
  SparseSlots<bool> is_indexed_;
};

}  // namespace hearth::home
