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

/// SmartLists holds the results of all smart playlists. Each is made in the library of its author,
/// so it is the same for all readers, who then see those of its songs that are in their scope.
/// A result takes a pass through the library, which `advance` makes in steps, and is kept until
/// something changes that its rules read.
class SmartLists {
 public:
  struct Facts {
    std::string comment;
    std::string problem;  ///< Why the rules do not work as they are written, and the remedy.
  };

  /// These are the indexes of a `CatalogueIndex`, which outlive this.
  SmartLists(ScopeIndex& whole, std::list<ScopeIndex>& guests) : whole_(whole), guests_(guests) {}
  [[nodiscard]] static SmartLists& of(const LibraryItems& items) {
    return *items.index().lists().smart;
  }

  void touch(const std::vector<Slot>& changed) { library_revision_ += changed.size(); }

  // `reader` is the view of whoever asks.

  /// Does a step of the work, and returns whether nothing is left.
  bool advance(const LibraryView& reader, const SmartQuery& query, WorkBudget& budget);
  /// Does the rest of the work, and returns the songs in their order.
  [[nodiscard]] const std::vector<ItemId>& songs(const LibraryView& reader,
                                                 const SmartQuery& query);
  /// Takes no pass.
  [[nodiscard]] Facts facts(const LibraryView& reader, const SmartQuery& query);

 private:
  struct List;
  struct Links;

  /// `path` has the playlists whose rules have led to this one. Returns null if it is not empty,
  /// and the playlists from here on name each other in a circle or too deeply.
  std::shared_ptr<List> current(const LibraryView& reader, const SmartQuery& query,
                                const std::vector<ItemId>& path = {});
  [[nodiscard]] Links resolve(const LibraryView& reader, const List& list,
                              std::vector<ItemId> path);
  [[nodiscard]] const PlaylistNames& names(const LibraryView& reader);
  bool advance(const LibraryView& reader, List& list, WorkBudget& budget);
  [[nodiscard]] ScopeIndex& index_of(const LibraryScope& scope);

  ScopeIndex& whole_;
  std::list<ScopeIndex>& guests_;
  std::uint64_t library_revision_ = 0;  ///< It also changes if an entry only gets another slot.
  std::map<std::pair<ItemId, AccountId>, std::shared_ptr<List>> lists_;
  std::optional<PlaylistNames> names_;
  std::pair<std::uint64_t, std::uint64_t> names_revisions_;  ///< Of the library and the accounts.
};

}  // namespace hearth::home
