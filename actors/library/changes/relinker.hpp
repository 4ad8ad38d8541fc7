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

/// What one step of a `Relinker` works on.
struct RelinkStep {
  const CatalogueMachine& catalogue;
  CatalogueIndex& index;
  PersonalLog& log;
  RecordingTracker& tracker;
};

/// Relinker decides what the `RecordingTracker` has to look at after a scan, and has it do so in
/// steps. These are the items that the scan changed, and those of each account that are no file
/// which it sees. After the start and after a large scan, they are all items.
class Relinker {
 public:
  /// Takes each event of a scan before it is applied.
  void note(const CatalogueEvent& event, const CatalogueStore& store, KnownItems& known);
  /// Keeps the description of a deleted file for a while, even if nobody refers to it.
  void keep_departed(const ItemId& id);
  /// Takes the slots that a scan has changed.
  void touch(const std::vector<Slot>& slots);
  /// Makes all those changes due. Call it when no scan is half done.
  void settle(const RelinkStep& step);
  /// An account is relinked only to what it sees. Another scope makes all its items due.
  void meet(const AccountId& account, const LibraryScope& scope);
  /// Says that the account may refer to these items now.
  void watch(const AccountId& account, const std::vector<ItemId>& ids, const CatalogueStore& store);
  /// Says that nobody may refer to these any longer. They are known until the next scan, for undo.
  void release(const std::vector<ItemId>& ids);
  /// Has `forget_unused` look at all known items.
  void release_all(const CatalogueStore& known);
  /// Records what concerns the former ids that the account refers to, or with `takes_all` any.
  void relink(const AccountId& account, Relinking relinking, const RelinkStep& step,
              bool takes_all = false);
  [[nodiscard]] bool has_unused() const { return !maybe_unused_.empty(); }

  // Each of these does a step, and returns whether nothing is left.
  [[nodiscard]] bool advance(const RelinkStep& step, WorkBudget& budget);
  /// The work of `meet`, which does not wait for a scan.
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
    bool is_thorough = false;  ///< What was missing before is sought in the whole library again.
    bool is_new = false;       ///< It has not been followed in this scope yet.
  };

  [[nodiscard]] bool follow(const AccountId& account, const RelinkStep& step, WorkBudget& budget);

  std::map<AccountId, Follower> followers_{{AccountId{}, {LibraryScope::all()}}};
  bool is_settled_ = false;
  std::optional<std::vector<Slot>> touched_;  ///< Since `settle`. Nothing: any slot.
  std::vector<ItemId> removed_;               ///< The known files that went since then.
  std::vector<ItemId> released_;
  std::vector<Slot> changed_;  ///< The touched slots whose work is due.
  std::vector<ItemId> unreviewed_;
  std::vector<ItemId> maybe_unused_;
  /// The songs and videos that were deleted last. A phone may have played one that has no marks
  /// yet.
  std::set<ItemId> departed_;
  std::deque<ItemId> departures_;      ///< The same, the oldest first.
  std::size_t recent_departures_ = 0;  ///< Since `settle`.
};

}  // namespace hearth::home
