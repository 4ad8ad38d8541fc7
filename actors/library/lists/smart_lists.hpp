#pragma once

#include "actors/library/entries/work_budget.hpp"
#include "actors/library/lists/library_items.hpp"
#include "actors/library/lists/playlist_names.hpp"

#include <cstdint>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace hearth::home {

/// SmartLists caches the results of smart playlists. Each is evaluated in its author's library, in
/// steps (`advance`), and again after a change of what its rules read. A playlist file has one
/// result per reader, because it uses the reader's ratings and plays. A reader sees only those of a
/// result's songs that they may access.
///
/// A result is reused only while its rules, its author's folders, the catalogue and the personal
/// data that it reads are unchanged. Rules that depend on the time also expire each hour. There is
/// one exception: in a large library, a change of files ends neither a running pass nor a result
/// that is under two seconds old. Call `touch` after each change of the catalogue. To answer a
/// request, call `advance` until it returns true, and then `songs`.
class SmartLists {
 public:
  struct Facts {
    std::string comment;
    std::string problem;  ///< Why the rules do not work as they are written, and the remedy.
  };

  /// Borrows the index of the whole library and the LRU list of indexes for restricted callers.
  SmartLists(ScopeIndex& whole, std::list<ScopeIndex>& guests) : whole_(whole), guests_(guests) {}
  [[nodiscard]] static SmartLists& of(const LibraryItems& items) {
    return *items.index().lists().smart;
  }

  void touch(const std::vector<Slot>& changed) { library_revision_ += changed.size(); }
  /// One of these two follows each change of an account's data. After the first, which says that
  /// only `ids` have other marks, most results are amended instead of being evaluated again.
  void touch_marks(const AccountId& account, const std::vector<ItemId>& ids);
  void forget_marks(const AccountId& account);

  /// Evaluates `query` for the caller `reader` within `budget`, and returns whether it is done.
  bool advance(const LibraryView& reader, const SmartQuery& query, WorkBudget& budget);
  /// Completes the evaluation, and returns the songs in order, even those `reader` may not see.
  [[nodiscard]] const std::vector<ItemId>& songs(const LibraryView& reader,
                                                 const SmartQuery& query);
  /// Returns the playlist's comment and problem without a pass through the library.
  [[nodiscard]] Facts facts(const LibraryView& reader, const SmartQuery& query);
  [[nodiscard]] const PlaylistNames& names(const LibraryView& reader);

 private:
  struct List;
  struct Links;

  /// Returns the cache entry, reset if expired. `path` has the playlists whose rules led here.
  /// Returns null if `path` is not empty and the references form a cycle or nest too deeply.
  std::shared_ptr<List> current(const LibraryView& reader, const SmartQuery& query,
                                const std::vector<ItemId>& path = {});
  [[nodiscard]] Links resolve(const LibraryView& reader, const List& list,
                              std::vector<ItemId> path);
  bool advance(const LibraryView& reader, List& list, WorkBudget& budget);
  [[nodiscard]] ScopeIndex& index_of(const LibraryScope& scope);

  ScopeIndex& whole_;
  std::list<ScopeIndex>& guests_;
  std::uint64_t library_revision_ = 0;  ///< Counts catalogue changes, to detect outdated results.
  std::map<std::pair<ItemId, AccountId>, std::shared_ptr<List>> lists_;
  std::optional<PlaylistNames> names_;
  /// The values of `library_revision_` and `revision_of_accounts` when `names_` was built.
  std::pair<std::uint64_t, std::uint64_t> names_revisions_;
};

}  // namespace hearth::home
