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

/// MoveTracker decides whether a scanned file or folder is new, or an item that moved and keeps its
/// id (see docs/dev/formats/catalogue.md). For each run call `begin`, `identify` for each finding,
/// `hand_over` for what is still `unclaimed`, then `end`. Runs in several media folders may
/// overlap. Its state is not persisted.
class MoveTracker {
 public:
  /// Starts tracking a run. `walked.absent` must not include the items of a missing drive.
  void begin(const ScanWalked& walked, const CatalogueStore& store);
  /// Returns the id for a scanned file, and removes any other item that is listed at its path.
  [[nodiscard]] ItemId identify(std::uint64_t run, const FileProbed& probed,
                                const CatalogueStore& store, const WriteEvent& write);
  /// Remembers a new item, which may be a copy whose original is about to be deleted.
  void note_new(const ItemId& id, std::uint64_t run, WallTime now);
  /// Returns the items that the scan `run` did not find at their paths, and that have not moved.
  [[nodiscard]] std::vector<Slot> unclaimed(std::uint64_t run, const CatalogueStore& store) const;
  /// Gives the ids of `deleted` items to their recent copies, and returns the items without a copy.
  /// If `scans_elsewhere`, another media folder's run may still find a folder's copy later.
  [[nodiscard]] std::vector<Slot> hand_over(std::vector<Slot> deleted, WallTime now,
                                            bool scans_elsewhere, const CatalogueStore& store,
                                            const WriteEvent& write);
  void end(std::uint64_t run);
  /// Whether a running scan has found the file with this `DiskState::key` at a new path.
  [[nodiscard]] bool has_arrived(std::uint64_t key) const;
  /// Salts the ids of new folders, so that none reuses an id that a restore from backup has lost.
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
    /// Items that may have moved: first those not found, then those whose key is at a new path.
    std::vector<TraceIndex> departed;
    Suspects replaced;
    std::vector<std::uint64_t> arrived;
    std::vector<ItemId> unsettled;
    std::vector<ItemId> missed;  ///< The items whose content is no longer at their path, sorted.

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
  void revive_folders(const CatalogueStore& store, const WriteEvent& write);

  std::map<std::uint64_t, Run> runs_;
  std::optional<TraceIndex> gone_;  ///< An index of the deleted items, built on first use.
  std::map<ItemId, NewItem> run_by_new_item_;
  FolderCopies folder_copies_;
  std::string salt_;
};

}  // namespace hearth::home
