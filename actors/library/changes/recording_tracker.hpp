#pragma once

#include "actors/library/lists/heirs.hpp"
#include "actors/library/lists/library_items.hpp"
#include "actors/library/marks/known_items.hpp"
#include "actors/library/works/recording_index.hpp"
#include "messages/home/personal_events.hpp"

#include <map>
#include <set>
#include <vector>

namespace hearth::home {

/// Where an account's data belongs now.
struct Relinking {
  std::vector<Relink> renamed = {};
  Successions successions = {};
  std::set<ItemId> returned = {};  ///< Former items whose successions are to be taken back.
};

/// RecordingTracker decides to which item personal data belongs after files have changed. After a
/// scan call `move_missing`, `review` for what changed, `follow` for each account, and `forget`.
class RecordingTracker {
 public:
  [[nodiscard]] KnownItems& known() { return known_; }
  [[nodiscard]] const KnownItems& known() const { return known_; }
  [[nodiscard]] RecordingIndex& recordings() { return index_; }

  /// Remembers what the item is, unless that is known.
  void track(const ItemId& id, const LibraryItems& items);
  /// Call it before `event` is applied.
  void note(const CatalogueEvent& event, const CatalogueStore& store);
  /// Takes missing files along with their folders, so that a guest or person still sees them.
  void move_missing(const CatalogueStore& store);
  /// Updates the descriptions of `ids`. Where an id holds another recording now, the former
  /// recording gets an id of its own, to which every account must be relinked.
  [[nodiscard]] std::vector<Relink> review(const std::vector<ItemId>& ids,
                                           const CatalogueStore& store, WorkBudget& budget);
  /// Whether the item's file is gone, or is a video outside the view's scope.
  [[nodiscard]] bool is_lost(const ItemId& id, const LibraryView& view) const;
  /// Finds those of the account's `ids` that are lost among the items that it sees. What an
  /// earlier call did not find is looked for only in the `changed` slots, if they are given.
  [[nodiscard]] Relinking follow(const std::vector<ItemId>& ids, const LibraryItems& items,
                                 const std::vector<Slot>* changed);
  /// Returns the ids here of items that another home, or this one, has exported. A file that is not
  /// found has the id of its entry in `described`, and is missing once that is put into `known`.
  [[nodiscard]] std::vector<ItemId> adopt(const std::vector<Item>& imported,
                                          const LibraryItems& items, CatalogueStore& described);
  void forget(const ItemId& id);

 private:
  const RecordingIndex& index_of(const CatalogueStore& store);
  [[nodiscard]] ItemId container_like(const Item& imported, const LibraryItems& items);
  [[nodiscard]] Slot renumbered_copy(const StoredEntry& former, const CatalogueStore& store) const;
  void follow_containers(const std::vector<ItemId>& ids, const LibraryItems& items,
                         Relinking& found);
  void add_copy(Slot former, Slot copy, const LibraryItems& items, Relinking& found);
  void find_heirs(std::set<ItemId>& missing, const LibraryItems& items,
                  const std::vector<Slot>* changed, Relinking& found);
  void find_files(std::set<ItemId> missing, const LibraryItems& items,
                  const std::vector<Slot>* changed, Relinking& found);

  KnownItems known_;
  RecordingIndex index_;
  /// By their fingerprint, the files that have brought a known episode under another number.
  std::map<std::uint64_t, ItemId> renumbered_;
  std::set<ItemId> returned_;  ///< The files that were missing since their last `review`.
  std::map<LibraryPlace, ItemId> changed_folders_;  ///< By where they were at `move_missing`.
  std::map<AccountId, std::set<ItemId>> sought_;    ///< The files that `follow` did not find.
};

}  // namespace hearth::home
