#include "nodes/home/gateway/recent_items.hpp"

#include <chrono>

namespace hearth::gateway {

void RecentItems::remember(const NodeId& home, const home::Item& item, Instant now) {
  if (item.kind == home::ItemKind::container) {
    return;
  }
  forget(home, item.id);
  if (entries_.size() >= items_max) {
    forget(entries_.back().home, entries_.back().item.id);
  }
  entries_.push_front({home, item, now});
  index_.emplace(std::pair(home, item.id), entries_.begin());
}

void RecentItems::forget(const NodeId& home, const ItemId& item) {
  if (const auto entry = index_.extract({home, item})) {
    entries_.erase(entry.mapped());
  }
}

std::optional<home::Item> RecentItems::recall(const NodeId& home, const ItemId& item,
                                              Millis age_max, Instant now) {
  const auto found = index_.find({home, item});
  if (found == index_.end() ||
      std::chrono::duration_cast<Millis>(now - found->second->heard_at) > age_max) {
    return std::nullopt;
  }
  entries_.splice(entries_.begin(), entries_, found->second);
  return found->second->item;
}

}  // namespace hearth::gateway
