#pragma once

#include "messages/home/personal_events.hpp"

#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

namespace hearth::home {

/// SuccessionTable records how an account's marks (ratings, plays and so on) moved from old files
/// to their replacements (heirs), so that a move can be undone. A move has a higher revision number
/// than the move that it continues, so a chain of moves has no cycle.
///
/// An old item has at most one record, and `put` keeps the index from heirs to old items in step
/// with the records. Above `successions_max` records the older half is dropped, and those moves can
/// no longer be undone. `put` and `rename` invalidate the pointers that `find` and `to` have
/// returned.
class SuccessionTable {
 public:
  /// Records that ratings, plays and so on moved from an old item to its replacements (heirs). This
  /// overwrites the old item's record, or erases it if `succession` lists no replacement.
  void put(const Succession& succession);
  /// Replaces the item id `from` with `to` in all records, as an old item or as a replacement.
  void rename(const ItemId& from, const ItemId& to);

  [[nodiscard]] const std::map<ItemId, Succession>& all() const { return by_former_; }
  /// Returns the record of where the ratings, plays and so on of the replaced item `former` moved.
  /// Returns null if there is none with a revision above `after`.
  [[nodiscard]] const Succession* find(const ItemId& former, std::uint64_t after = 0) const;
  [[nodiscard]] std::vector<const Succession*> to(const ItemId& heir) const;
  /// Whether `heir` inherited ratings or other marks, even through other files, by an uncertain
  /// match. Only moves with a revision strictly between `after` and `before` count.
  [[nodiscard]] bool has_guessed(const ItemId& heir, std::uint64_t after,
                                 std::uint64_t before = UINT64_MAX) const;

 private:
  /// Whether both members link the same heirs of `succession` to its former item.
  [[nodiscard]] bool indexes_agree_on(const Succession& succession) const;

  std::map<ItemId, Succession> by_former_;
  std::set<std::pair<ItemId, ItemId>> heirs_and_formers_;
};

}  // namespace hearth::home
