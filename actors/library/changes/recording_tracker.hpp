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

struct Relinking {
  std::vector<Relink> renamed = {};
  Successions successions = {};
  std::set<ItemId> returned = {};  ///< Reappeared items, which regain their ratings and plays.
};

/// RecordingTracker finds the item to which ratings, plays and playlist entries belong after files
/// change. It holds the `KnownItems`, which say what each item was, and a `RecordingIndex` of the
/// present files. It never changes an account's data: it returns the moves, and `Relinker` applies
/// them.
///
/// Call `track` when personal data first refers to an item, and `note` during a scan. After the
/// scan call `move_missing`, `review`, `follow` for each account, and `forget` for the items that
/// are no longer used. `review` comes before `follow` because it gives the former content of an
/// overwritten file an id of its own, for which `follow` then seeks a replacement.
class RecordingTracker {
 public:
  [[nodiscard]] KnownItems& known() { return known_; }
  [[nodiscard]] const KnownItems& known() const { return known_; }
  [[nodiscard]] RecordingIndex& recordings() { return index_; }

  /// Saves the item's metadata, if not yet saved, so that it can be found again after a move.
  void track(const ItemId& id, const LibraryItems& items);
  /// Notes returning files and moved folders. Call it with each scan event before it is applied.
  void note(const CatalogueEvent& event, const CatalogueStore& store);
  /// Updates the saved paths of missing files whose folder moved, so the same accounts see them.
  void move_missing(const CatalogueStore& store);
  /// Updates the known metadata of `ids`. If a file was overwritten with another recording, the old
  /// recording gets a new id. The caller must apply the returned relinks to every account.
  [[nodiscard]] std::vector<Relink> review(const std::vector<ItemId>& ids,
                                           const CatalogueStore& store, WorkBudget& budget);
  /// Whether a replacement should be sought: the tracked file is gone, or is a video that the view
  /// cannot see. For an album or other container, whether its representative file is gone.
  [[nodiscard]] bool is_lost(const ItemId& id, const LibraryView& view) const;
  /// Returns which of `ids` got a new id, are back, or have replacements that the account sees. If
  /// `changed` is given, items that were sought in vain before are compared only with those files.
  [[nodiscard]] Relinking follow(const std::vector<ItemId>& ids, const LibraryItems& items,
                                 const std::vector<Slot>* changed);
  /// Maps each item of a Hearth export to a local id. A file without a match gets the id of a
  /// placeholder in `described`, which lists show as missing once the caller adds it to `known`.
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
  /// Maps a fingerprint to the file in which a known episode reappeared under another number.
  std::map<std::uint64_t, ItemId> renumbered_;
  std::set<ItemId> returned_;  ///< Reappeared files, and episodes that may be retitled known ones.
  /// The ids of the folders that changed since the last `move_missing`, keyed by their old paths.
  std::map<LibraryPlace, ItemId> changed_folders_;
  std::map<AccountId, std::set<ItemId>> sought_;  ///< Missing files already searched for once.
};

}  // namespace hearth::home
