#pragma once

#include "actors/library/entries/work_budget.hpp"
#include "actors/library/works/recording.hpp"

#include <cstdint>
#include <string_view>
#include <vector>

namespace hearth::home {

/// RecordingIndex finds the files that may hold a given song, film or photo without reading the
/// whole catalogue. Query it only after `catch_up` has returned true, with no `touch` since. The
/// old keys of changed files remain until there are so many that the index is rebuilt.
class RecordingIndex {
 public:
  void touch(const std::vector<Slot>& slots);
  /// Indexes as many entries as `budget` allows, and returns whether the index is complete.
  [[nodiscard]] bool catch_up(const CatalogueStore& store, WorkBudget& budget);

  /// Returns a superset of the files that `find_recordings` could choose for `wanted`.
  [[nodiscard]] std::vector<Slot> candidates(const std::vector<Recording>& wanted) const;
  /// Returns the folder in `scope` with this title, or `no_slot` if there are none or several.
  [[nodiscard]] Slot only_folder(std::string_view title, const CatalogueStore& store,
                                 const LibraryScope& scope) const;

 private:
  friend struct ImageMembers;

  struct Entry {
    std::uint32_t hash;
    Slot slot;
  };

  void add(std::uint64_t key, Slot slot);
  /// Returns the slots indexed under any of `keys` or a colliding hash, sorted and without repeats.
  [[nodiscard]] std::vector<Slot> having(std::vector<std::uint64_t> keys) const;

  std::vector<std::vector<Entry>> buckets_;
  std::vector<Slot> unread_;
  /// How many more files may change before the index is rebuilt to drop their outdated entries.
  std::size_t touches_left_ = 0;
};

}  // namespace hearth::home
