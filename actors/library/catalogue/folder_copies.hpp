#pragma once

#include "actors/library/entries/catalogue_store.hpp"
#include "messages/base/types.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <utility>
#include <vector>

namespace hearth::home {

/// FolderCopies recognises a folder that moved to another disk, and so has a new inode, by where
/// its children appear. Playlist files do not count, because they are listed before their folder.
class FolderCopies {
 public:
  /// Counts a child that was copied into the new folder `new_parent`. Call it before `id` moves.
  void note_move(const ItemId& id, std::uint64_t new_key, const ItemId& new_parent,
                 const CatalogueStore& store);
  /// Call it before removing an item for which no copy was found, for children before their folder.
  void note_deleted(const StoredEntry& entry, WallTime now, bool awaits_copy);
  /// Forgets the deletions that predate `oldest` or were undone, and the counts of children that
  /// were copied into a folder for which `is_new` is now false.
  void prune(WallTime oldest, const std::function<bool(const ItemId&)>& is_new,
             const CatalogueStore& store);

  /// The new folder of the same name that holds most of the children of `folder` and nothing else,
  /// or `no_slot`.
  [[nodiscard]] Slot copy_of(const ItemId& folder, const ItemTrace& trace,
                             const CatalogueStore& store) const;
  /// Returns the deleted folders noted with `awaits_copy`, children first. Call `prune` first.
  [[nodiscard]] std::vector<GoneItem> awaited(const CatalogueStore& store) const;

 private:
  struct Deletion {
    ItemId parent;
    WallTime at;
  };

  /// The number of children that moved, keyed by their old and their new folder.
  std::map<std::pair<ItemId, ItemId>, std::size_t> copied_children_;
  std::map<ItemId, std::size_t> lost_children_;  ///< Per folder, the children deleted with no copy.
  std::map<ItemId, Deletion> deletions_;
  std::vector<ItemId> awaited_;
};

}  // namespace hearth::home
