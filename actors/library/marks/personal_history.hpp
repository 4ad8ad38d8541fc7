#pragma once

#include "messages/home/personal_events.hpp"

#include <cstddef>
#include <map>
#include <vector>

namespace hearth::home {

/// The marks and queued ids of all entries. That is room for two changes of the largest container,
/// and for the undo of the second, before the first is dropped.
inline constexpr std::size_t history_ids_max = 3 * playlist_items_max;

/// PersonalHistory holds an account's latest entries, the oldest first. It stores ids, and does not
/// know which of them the account may see.
class PersonalHistory {
 public:
  /// An entry with the id of the latest one is merged into that. One without an id is ignored.
  void add(const HistoryEntry& entry);
  /// The entry that has replaced a forgotten queue forgets that queue too.
  void forget(const std::vector<ChangeId>& ids);
  void relink(const std::map<ItemId, Relink>& by_former);

  [[nodiscard]] const std::vector<HistoryEntry>& entries() const { return entries_; }
  /// Null if there is none.
  [[nodiscard]] const HistoryEntry* find(const ChangeId& id) const;

 private:
  std::vector<HistoryEntry> entries_;
  std::size_t ids_ = 0;
};

}  // namespace hearth::home
