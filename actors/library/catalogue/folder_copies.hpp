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

/// FolderCopies recognises a folder that moved to another disk, where it has a new key, by where
/// its children turn up. Playlist files do not count, because they are listed before their folder.
class FolderCopies {
 public:
  /// A listed or gone item is about to appear in the new folder `new_parent`.
  void note_move(const ItemId& id, std::uint64_t new_key, const ItemId& new_parent,
                 const CatalogueStore& store);
  /// An item is about to be removed, and no copy is listed. Children come before their folder.
  void note_deleted(const StoredEntry& entry, WallTime now, bool awaits_copy);
  /// Forgets the deletions before `oldest` or since undone, and the copies that are no longer new.
  void prune(WallTime oldest, const std::function<bool(const ItemId&)>& is_new,
             const CatalogueStore& store);

  /// The new folder of the same name that holds most of the children of `folder` and nothing else,
  /// or `no_slot`.
  [[nodiscard]] Slot copy_of(const ItemId& folder, const ItemTrace& trace,
                             const CatalogueStore& store) const;
  /// The gone folders whose copy may be listed by now, children first. Call `prune` before.
  [[nodiscard]] std::vector<GoneItem> awaited(const CatalogueStore& store) const;

 private:
  struct Deletion {
    ItemId parent;
    WallTime at;
  };

  std::map<std::pair<ItemId, ItemId>, std::size_t> copied_children_;  ///< By folder and copy.
  std::map<ItemId, std::size_t> lost_children_;  ///< By folder: those deleted without a copy.
  std::map<ItemId, Deletion> deletions_;
  std::vector<ItemId> awaited_;
};

}  // namespace hearth::home
