#pragma once

#include "messages/home/personal_events.hpp"

#include <cstddef>
#include <map>
#include <vector>

namespace hearth::home {

/// Limits the marks and queued ids in one account's history. It leaves room for two changes of the
/// largest container, and for the undo of the second, before the first is dropped.
inline constexpr std::size_t history_ids_max = 3 * playlist_items_max;

/// PersonalHistory holds an account's latest undoable changes, oldest first. It stores item ids,
/// and does not know which of them the account may see.
class PersonalHistory {
 public:
  /// Appends `entry`, or merges it into the last entry if their ids match. Ignores a zero id.
  void add(const HistoryEntry& entry);
  /// Removes these entries. If one started a queue, the next queue entry loses its copy of it.
  void forget(const std::vector<ChangeId>& ids);
  void relink(const std::map<ItemId, Relink>& by_former);

  [[nodiscard]] const std::vector<HistoryEntry>& entries() const { return entries_; }
  [[nodiscard]] const HistoryEntry* find(const ChangeId& id) const;

 private:
  std::vector<HistoryEntry> entries_;
  std::size_t ids_ = 0;
};

}  // namespace hearth::home
