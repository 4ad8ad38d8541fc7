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
/// its children appear. It ignores playlist files, which a scan may report before their folder.
///
/// For each old folder it counts the children that were copied into each new folder, and the
/// children that were deleted without a copy. So report all children with `note_move` or
/// `note_deleted` before asking `copy_of` about their folder.
class FolderCopies {
 public:
  /// Call it before `id` moves. If its `DiskState::key` (inode) changes, it counts as a copy.
  void note_move(const ItemId& id, std::uint64_t new_key, const ItemId& new_parent,
                 const CatalogueStore& store);
  /// Records that `entry` is about to be removed with no copy found. Call it for children before
  /// their folder. Set `awaits_copy` if a scan that is still running may yet find a folder's copy.
  void note_deleted(const StoredEntry& entry, WallTime now, bool awaits_copy);
  /// Forgets the deletions that predate `oldest` or were undone, and the counts of children that
  /// were copied into a folder for which `is_new` is now false.
  void prune(WallTime oldest, const std::function<bool(const ItemId&)>& is_new,
             const CatalogueStore& store);

  /// Returns the new folder that is a copy of `folder`, or `no_slot`. It must have the name in
  /// `trace`, and hold copies of more than half of the children of `folder` and nothing else.
  [[nodiscard]] Slot copy_of(const ItemId& folder, const ItemTrace& trace,
                             const CatalogueStore& store) const;
  /// Returns the deleted folders whose copy may yet be found, children first. Call `prune` first.
  [[nodiscard]] std::vector<GoneItem> awaited(const CatalogueStore& store) const;

 private:
  struct Deletion {
    ItemId parent;
    WallTime at;
  };

  /// The number of children that moved by copy (to a new inode), keyed by old and new folder.
  std::map<std::pair<ItemId, ItemId>, std::size_t> copied_children_;
  std::map<ItemId, std::size_t> lost_children_;  ///< Per folder, the children deleted with no copy.
  std::map<ItemId, Deletion> deletions_;
  std::vector<ItemId> awaited_;
};

}  // namespace hearth::home
