#pragma once

#include "actors/library/entries/catalogue_store.hpp"

#include <map>
#include <set>
#include <vector>

namespace hearth::home {

/// SplitImages knows the tracks of disc images that also lie beside their image as files. Lists
/// hold the file, so that each track plays once.
class SplitImages {
 public:
  /// `changed` may hold any slots. Returns the other tracks whose verdict has changed.
  [[nodiscard]] std::vector<Slot> update(const CatalogueStore& store, const LibraryScope& scope,
                                         const std::vector<Slot>& changed);
  /// False for a disc image, and for a track of it that is a file too.
  [[nodiscard]] bool is_listed(const CatalogueStore& store, Slot slot) const {
    const auto& entry = store.at(slot);
    return !entry.is_disc_image() && !(entry.is_cue_track() && files_.contains(slot));
  }
  /// The file that lists hold in place of this track of an image, and any other slot itself.
  [[nodiscard]] Slot listed_as(Slot slot) const {
    const auto file = files_.find(slot);
    return file == files_.end() ? slot : file->second;
  }

 private:
  void judge(const CatalogueStore& store, const LibraryScope& scope, const ItemId& folder,
             std::vector<Slot>& reversed);

  std::set<ItemId> folders_;    ///< Those that have an image.
  std::map<Slot, Slot> files_;  ///< By the track of the image.
};

}  // namespace hearth::home
