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

/// After a scan, Relinker hands `RecordingTracker`, in small steps, the items whose marks may have
/// to move: those that the scan changed, containers, cue tracks, and files that are missing or
/// outside an account's scope. After startup or a large scan it checks all items.
class Relinker {
 public:
  /// Must be called with each event of a scan, before the event is applied to `store`.
  void note(const CatalogueEvent& event, const CatalogueStore& store, KnownItems& known);
  /// Protects a deleted file's metadata from `forget_unused` until newer deletions displace it.
  void keep_departed(const ItemId& id);
  void touch(const std::vector<Slot>& slots);
  /// Schedules the recheck of items that scans changed since the last call. Call it between scans.
  void settle(const RelinkStep& step);
  /// Sets the scope within which the account is relinked. A new scope has all its items rechecked.
  void meet(const AccountId& account, const LibraryScope& scope);
  /// Reports that the account may now refer to `ids`, so that later scans recheck them if needed.
  void watch(const AccountId& account, const std::vector<ItemId>& ids, const CatalogueStore& store);
  /// Reports items whose saved metadata may be unused. It is kept until a scan, to allow an undo.
  void release(const std::vector<ItemId>& ids);
  void release_all(const CatalogueStore& known);
  /// Moves the account's marks and playlist entries as `relinking` says, and logs that. Items that
  /// the account has no data on are skipped, unless `takes_all` is set.
  void relink(const AccountId& account, Relinking relinking, const RelinkStep& step,
              bool takes_all = false);
  [[nodiscard]] bool has_unused() const { return !maybe_unused_.empty(); }

  /// `advance`, `follow_all` and `forget_unused` return true when done, false if `budget` ran out.
  [[nodiscard]] bool advance(const RelinkStep& step, WorkBudget& budget);
  /// Rechecks all items of an account to which `meet` gave a new scope, without waiting for a scan.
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
    bool is_new = false;       ///< The first check since the account got this scope is unfinished.
  };

  [[nodiscard]] bool follow(const AccountId& account, const RelinkStep& step, WorkBudget& budget);

  std::map<AccountId, Follower> followers_{{AccountId{}, {LibraryScope::all()}}};
  bool is_settled_ = false;
  /// The catalogue slots changed since `settle`. Nullopt, at startup or if too many, means all.
  std::optional<std::vector<Slot>> touched_;
  std::vector<ItemId> removed_;  ///< The known files removed since `settle`.
  std::vector<ItemId> released_;
  std::vector<Slot> changed_;  ///< The changed slots that `advance` still has to process.
  std::vector<ItemId> unreviewed_;
  std::vector<ItemId> maybe_unused_;
  /// The most recently deleted songs and videos. Their metadata is kept, because an offline phone
  /// may still report a play of one that has no marks yet.
  std::set<ItemId> departed_;
  std::deque<ItemId> departures_;      ///< The ids of `departed_`, oldest first.
  std::size_t recent_departures_ = 0;  ///< The songs and videos deleted since `settle`.
};

}  // namespace hearth::home
