#pragma once

#include "actors/library/catalogue/catalogue_machine.hpp"
#include "actors/library/catalogue/folder_copies.hpp"
#include "actors/library/entries/item_trace.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace hearth::home {

/// Applies an event to the catalogue at once, and has it logged.
using WriteEvent = std::function<void(CatalogueEvent)>;

/// MoveTracker decides whether a scanned file or folder is new, or a moved item that keeps its id
/// (docs/dev/formats/catalogue.md). For each run (one scan of one media folder) it holds the items
/// that have departed from their paths. Runs in several media folders may overlap, and a file in
/// any run may claim a departed item's id, but only one file gets that id. The tracker also
/// remembers the new items of the last hour, which may be copies whose originals are yet to be
/// deleted. Its state is not persisted.
///
/// For each run call `begin`, then `identify` for each file or folder found, and `note_new` if its
/// id is new. When the run has finished, call `hand_over` with the `unclaimed` items, and then
/// `end`. To abandon a run, call `end` at once.
class MoveTracker {
 public:
  /// Starts tracking a scan run. `walked.absent` must omit items whose drive is merely unreachable.
  void begin(const ScanWalked& walked, const CatalogueStore& store);
  /// Returns the id for a scanned file, and removes any other item that is listed at its path.
  [[nodiscard]] ItemId identify(std::uint64_t run, const FileProbed& probed,
                                const CatalogueStore& store, const WriteEvent& write);
  /// Remembers a new item, which may be a copy whose original is about to be deleted.
  void note_new(const ItemId& id, std::uint64_t run, WallTime now);
  /// Returns the items that the scan `run` did not find, and whose ids no new path has taken.
  [[nodiscard]] std::vector<Slot> unclaimed(std::uint64_t run, const CatalogueStore& store) const;
  /// Handles a move by copy and delete: a copy found in the last hour takes the id of its original
  /// in `deleted`. Returns the items without a copy, for the caller to remove. `scans_elsewhere`
  /// says that a scan of another media folder may yet find a deleted folder's copy.
  [[nodiscard]] std::vector<Slot> hand_over(std::vector<Slot> deleted, WallTime now,
                                            bool scans_elsewhere, const CatalogueStore& store,
                                            const WriteEvent& write);
  void end(std::uint64_t run);
  /// Whether a running scan has found the file with this `DiskState::key` at a new path.
  [[nodiscard]] bool has_arrived(std::uint64_t key) const;
  /// Sets random text for new folders' ids, so none repeats an id that a restored backup forgot.
  void set_salt(std::string salt) { salt_ = std::move(salt); }
  /// Drops the cached index of deleted items. Call it after removing items outside of a scan.
  void refresh_gone() { gone_.reset(); }

  /// Returns the folders that took another folder's path in a running scan. The old folder's files
  /// may still be listed in them, so shares of these folders must show nothing until it ends.
  [[nodiscard]] std::vector<ItemId> unsettled_folders() const;

 private:
  /// Items that may have moved, each with its `DiskState::key`.
  using Suspects = std::vector<std::pair<ItemId, std::uint64_t>>;
  struct Run {
    /// Items that may have moved. Element 0 holds those that the run did not find. Later elements
    /// hold replaced or unavailable items whose `DiskState::key` the run found at a new path.
    std::vector<TraceIndex> departed;
    Suspects replaced;
    std::vector<std::uint64_t> arrived;
    std::vector<ItemId> unsettled;
    std::vector<ItemId> missed;  ///< The items whose content is no longer at their path, sorted.
    /// By path, the folders without a stable inode that lost their id because no file was the same.
    std::map<std::string, GoneItem> doubted = {};

    void take_arrived(const Suspects& suspects, const CatalogueStore& store);
  };
  struct NewItem {
    std::uint64_t run = 0;
    std::int64_t found_at_ms = 0;
  };
  struct Match;

  [[nodiscard]] bool has_departed(const ItemTrace& place) const;
  [[nodiscard]] bool is_newer(const StoredEntry& copy, const StoredEntry& original) const;
  void match_departed(const ItemTrace& trace, const CatalogueStore& store, Match& best) const;
  void match_gone(const ItemTrace& trace, bool place_suffices, const CatalogueStore& store,
                  Match& best);
  [[nodiscard]] Slot find_copy(Slot original, const TraceIndex& copies,
                               const CatalogueStore& store) const;
  void note_move(const ItemId& id, std::uint64_t new_key, const ItemId& new_parent,
                 const CatalogueStore& store);
  void take_over(const GoneItem& original, Slot copy, const CatalogueStore& store,
                 const WriteEvent& write);
  /// Gives the doubted folders above `file` their ids back, because that was only retagged.
  static void return_folder_ids(Run& run, const FileSeen& file, const CatalogueStore& store,
                                const WriteEvent& write);
  void revive_folders(const CatalogueStore& store, const WriteEvent& write);

  std::map<std::uint64_t, Run> runs_;
  std::optional<TraceIndex> gone_;  ///< An index of the deleted items, built on first use.
  std::map<ItemId, NewItem> run_by_new_item_;
  FolderCopies folder_copies_;
  std::string salt_;
};

}  // namespace hearth::home
