#pragma once

#include "messages/home/personal_events.hpp"

#include <cstddef>
#include <map>
#include <vector>

namespace hearth::home {

/// Limits the item ids that one account's undo history holds in total. Three changes of the largest
/// size fit, such as marking a huge folder twice and then undoing the second change.
inline constexpr std::size_t history_ids_max = 3 * playlist_items_max;

/// PersonalHistory holds an account's latest undoable changes, oldest first. It stores item ids,
/// and does not know which of them the account may see.
class PersonalHistory {
 public:
  /// Appends `entry`, or merges it into the last entry if their ids match. Ignores a zero id.
  void add(const HistoryEntry& entry);
  /// Removes the entries with these ids. An entry for starting a play queue stores the previous
  /// queue for undo. That copy is cleared if the entry that started the previous queue is removed.
  void forget(const std::vector<ChangeId>& ids);
  void relink(const std::map<ItemId, Relink>& by_former);

  [[nodiscard]] const std::vector<HistoryEntry>& entries() const { return entries_; }
  [[nodiscard]] const HistoryEntry* find(const ChangeId& id) const;

 private:
  std::vector<HistoryEntry> entries_;
  std::size_t ids_ = 0;
};

}  // namespace hearth::home
