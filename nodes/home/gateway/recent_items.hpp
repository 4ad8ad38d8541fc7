#pragma once

#include "messages/base/ids.hpp"
#include "messages/base/types.hpp"
#include "messages/home/item.hpp"

#include <cstddef>
#include <list>
#include <map>
#include <optional>
#include <utility>

namespace hearth::gateway {

/// RecentItems remembers the playable items that homes have listed, so that a stream can be opened
/// without asking for its item first. The least recently used one gives way.
class RecentItems {
 public:
  static constexpr std::size_t items_max = 4096;

  void remember(const NodeId& home, const home::Item& item, Instant now);
  void forget(const NodeId& home, const ItemId& item);
  /// Nothing if the item is unknown, or was last heard of more than `age_max` ago.
  [[nodiscard]] std::optional<home::Item> recall(const NodeId& home, const ItemId& item,
                                                 Millis age_max, Instant now);

 private:
  struct Entry {
    NodeId home;
    home::Item item;
    Instant heard_at;
  };

  std::list<Entry> entries_;  ///< The most recently used first.
  std::map<std::pair<NodeId, ItemId>, std::list<Entry>::iterator> index_;
};

}  // namespace hearth::gateway
