#pragma once
// A shot is the files of one photo: a RAW file and its JPEG, or an original and its edits.

#include "actors/library/entries/slot.hpp"
#include "messages/base/ids.hpp"

#include <cstddef>
#include <map>
#include <utility>
#include <vector>

namespace hearth::home {

/// A folder's images as sorted pairs: a hash of the file's stem without edit suffixes, and its
/// index in the catalogue. Empty if the folder has no RAW, HEIF or edited image.
using ShotNames = std::vector<std::pair<std::size_t, Slot>>;

[[nodiscard]] ShotNames shot_names_of(const CatalogueStore& store, const std::vector<Slot>& files);
/// The other files of the same photo (RAW, JPEG, HEIF or edits), with the best to show first.
[[nodiscard]] std::vector<Slot> others_of_shot(const CatalogueStore& store,
                                               const StoredEntry& photo, const ShotNames& names);
/// The one of `others` that is shown in place of `photo`, or `no_slot` if it is shown itself.
[[nodiscard]] Slot shown_of_shot(const CatalogueStore& store, const StoredEntry& photo,
                                 const std::vector<Slot>& others);

/// PhotoShots finds a photo's RAW file and edits. Its cache must not outlive a change of the store.
class PhotoShots {
 public:
  explicit PhotoShots(const CatalogueStore& store) : store_(store) {}

  [[nodiscard]] std::vector<Slot> others(const StoredEntry& photo);
  [[nodiscard]] Slot shown_for(const StoredEntry& photo);

 private:
  const CatalogueStore& store_;
  std::map<ItemId, ShotNames> folders_;
};

}  // namespace hearth::home
