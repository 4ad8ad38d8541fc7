#pragma once

#include "actors/library/entries/catalogue_store.hpp"

#include <map>
#include <set>
#include <vector>

namespace hearth::home {

/// SplitImages handles a CD that a folder holds twice: as one audio file with a cue sheet (a disc
/// image), and as one file per track. Lists show only the latter, so that each track plays once.
class SplitImages {
 public:
  /// Rechecks the folders of `changed`. Returns other cue tracks that became listed or hidden.
  [[nodiscard]] std::vector<Slot> update(const CatalogueStore& store, const LibraryScope& scope,
                                         const std::vector<Slot>& changed);
  /// False for a disc image, and for a cue track that also exists as a separate file.
  [[nodiscard]] bool is_listed(const CatalogueStore& store, Slot slot) const {
    const auto& entry = store.at(slot);
    return !entry.is_disc_image() && !(entry.is_cue_track() && files_.contains(slot));
  }
  /// Returns the separate file that lists show in place of a cue track, or else `slot` itself.
  [[nodiscard]] Slot listed_as(Slot slot) const {
    const auto file = files_.find(slot);
    return file == files_.end() ? slot : file->second;
  }

 private:
  void judge(const CatalogueStore& store, const LibraryScope& scope, const ItemId& folder,
             std::vector<Slot>& reversed);

  std::set<ItemId> folders_;    ///< The folders with a whole-CD audio file and its cue sheet.
  std::map<Slot, Slot> files_;  ///< Maps a cue sheet's track to a duplicate with its own file.
};

}  // namespace hearth::home
