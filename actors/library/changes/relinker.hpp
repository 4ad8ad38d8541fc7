#pragma once

#include "actors/library/changes/recording_tracker.hpp"
#include "actors/library/marks/personal_log.hpp"

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <vector>

namespace hearth::home {

class CatalogueIndex;

struct RelinkStep {
  const CatalogueMachine& catalogue;
  CatalogueIndex& index;
  PersonalLog& log;
  RecordingTracker& tracker;
};

/// Relinker keeps marks (ratings, plays and so on) and playlist entries with their items when files
/// change. After a scan it asks `RecordingTracker`, in small steps, where they now belong. It asks
/// about changed items, containers, cue tracks, and files that are missing or that an account may
/// not see. After startup or a large scan it asks about all items.
///
/// Each account that `meet` has named, and the owner, has a `Follower` with the folders that the
/// account may see and the ids that are still to be checked. A replacement is sought only in those
/// folders. The followers are not persisted, but every move of marks is an event in the
/// `PersonalLog`.
///
/// During a scan, call `note` and `touch`. After the scan, call `settle`, then `advance` until it
/// returns true, and then `forget_unused`. Before answering an account, call `meet` and then
/// `follow_all`. After the account has changed its data, call `watch` and `release`.
class Relinker {
 public:
  /// Saves deleted songs' and videos' metadata. Call it with each scan event before it is applied.
  void note(const CatalogueEvent& event, const CatalogueStore& store, KnownItems& known);
  /// Protects a deleted file's metadata from `forget_unused` until newer deletions displace it.
  void keep_departed(const ItemId& id);
  void touch(const std::vector<Slot>& slots);
  /// Schedules the recheck of items that scans changed since the last call. Call it between scans.
  void settle(const RelinkStep& step);
  /// Sets the folders that the account may see, in which replacements for its files are sought. If
  /// they have changed, all the account's items are rechecked.
  void meet(const AccountId& account, const LibraryScope& scope);
  /// Reports that the account may now refer to `ids`, so that later scans recheck them if needed.
  void watch(const AccountId& account, const std::vector<ItemId>& ids, const CatalogueStore& store);
  /// Reports items whose saved metadata may be unused. It normally stays until a scan, for an undo.
  void release(const std::vector<ItemId>& ids);
  void release_all(const CatalogueStore& known);
  /// Moves the account's ratings, plays and playlist entries to renamed, replacing or returned
  /// items. Moves from an item that the account has no data on are logged only if `takes_all`.
  void relink(const AccountId& account, Relinking relinking, const RelinkStep& step,
              bool takes_all = false);
  [[nodiscard]] bool has_unused() const { return !maybe_unused_.empty(); }

  /// Does the scheduled rechecks, and moves personal data to replacement files. Like the next two
  /// functions, it returns true when done, and false if `budget` ran out.
  [[nodiscard]] bool advance(const RelinkStep& step, WorkBudget& budget);
  /// Seeks replacements for an account's items if its visible folders are new or have changed.
  [[nodiscard]] bool follow_all(const AccountId& account, const RelinkStep& step,
                                WorkBudget& budget);
  [[nodiscard]] bool forget_unused(const RelinkStep& step, WorkBudget& budget);

 private:
  enum class Due : std::uint8_t { nothing, watched, all };
  struct Follower {
    LibraryScope scope;
    Due due = Due::nothing;
    std::set<ItemId> watched = {};
    std::vector<ItemId> queue = {};
    bool is_thorough = false;  ///< Seek missing files in the whole library, not just in changes.
    bool is_new = false;       ///< The first pass since the visible folders changed is unfinished.
    /// The earlier folders, in which the ids of the account's marked albums still have their
    /// meaning.
    std::optional<LibraryScope> former_scope = {};
  };

  /// Keeps marks from an album that has come under their id because the visible folders changed.
  [[nodiscard]] bool leave_former_scope(const AccountId& account, const RelinkStep& step,
                                        WorkBudget& budget);
  [[nodiscard]] bool follow(const AccountId& account, const RelinkStep& step, WorkBudget& budget);

  std::map<AccountId, Follower> followers_{{AccountId{}, {LibraryScope::all()}}};
  bool is_settled_ = false;
  /// The entries that scans changed, awaiting a recheck. Nullopt (startup, or too many) means all.
  std::optional<std::vector<Slot>> touched_;
  std::vector<ItemId> removed_;  ///< Items with saved metadata that scans deleted, to be rechecked.
  std::vector<ItemId> released_;
  std::vector<Slot> changed_;  ///< Recently changed slots, among which missing files are sought.
  std::vector<ItemId> unreviewed_;
  std::vector<ItemId> maybe_unused_;
  /// The most recently deleted songs and videos. Their metadata is kept, because an offline phone
  /// may still report the first play of one.
  std::set<ItemId> departed_;
  std::deque<ItemId> departures_;      ///< The recently deleted songs and videos, oldest first.
  std::size_t recent_departures_ = 0;  ///< The songs and videos that the current scan deleted.
};

}  // namespace hearth::home
