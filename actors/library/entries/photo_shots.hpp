#pragma once
// Finds the files of one shot: a camera's RAW file beside its JPEG, and edits beside their
// original.

#include "actors/library/entries/slot.hpp"
#include "messages/base/ids.hpp"

#include <cstddef>
#include <map>
#include <utility>
#include <vector>

namespace hearth::home {

/// PhotoShots reads each folder at most once, so it must not outlive a change of the store.
class PhotoShots {
 public:
  explicit PhotoShots(const CatalogueStore& store) : store_(store) {}

  /// The other files of the shot of `photo`, the best to show first.
  [[nodiscard]] std::vector<Slot> others(const StoredEntry& photo);
  /// The file that is shown in place of `photo`, or `no_slot` if it is shown itself.
  [[nodiscard]] Slot shown_for(const StoredEntry& photo);

 private:
  /// The hashes of the names of shots, sorted, and their files.
  using Names = std::vector<std::pair<std::size_t, Slot>>;

  const Names& names_in(const ItemId& folder);

  const CatalogueStore& store_;
  std::map<ItemId, Names> folders_;
};

}  // namespace hearth::home
