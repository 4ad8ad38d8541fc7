#pragma once

#include "messages/home/personal_events.hpp"

#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

namespace hearth::home {

/// SuccessionTable holds the moves of one account's marks that can still be taken back. A chain of
/// them has rising revisions, so a walk along it ends.
class SuccessionTable {
 public:
  /// One without heirs removes that of its former item.
  void put(const Succession& succession);
  /// Gives an item another id, as a former item and as an heir.
  void rename(const ItemId& from, const ItemId& to);

  [[nodiscard]] const std::map<ItemId, Succession>& all() const { return by_former_; }
  /// Null unless the item has left its marks to others, later than at the revision `after`.
  [[nodiscard]] const Succession* find(const ItemId& former, std::uint64_t after = 0) const;
  [[nodiscard]] std::vector<const Succession*> to(const ItemId& heir) const;
  /// Whether a guess between those two revisions has brought marks to `heir`, also through others.
  [[nodiscard]] bool has_guessed(const ItemId& heir, std::uint64_t after,
                                 std::uint64_t before = UINT64_MAX) const;

 private:
  std::map<ItemId, Succession> by_former_;
  std::set<std::pair<ItemId, ItemId>> heirs_and_formers_;
};

}  // namespace hearth::home
