#pragma once

#include "messages/home/personal_events.hpp"

#include <map>
#include <utility>
#include <vector>

namespace hearth::home {

/// ChangeStamps remembers when each favourite, rating, position or watched state last changed, so
/// that a delayed change does not undo a newer one. When it is full, it forgets its older half.
class ChangeStamps {
 public:
  void add(const std::vector<ChangeStamp>& stamps);
  /// Returns the last change of an item's rating, position or other `aspect`, or null if unknown.
  [[nodiscard]] const ChangeStamp* find(MarkAspect aspect, const ItemId& subject) const;
  [[nodiscard]] std::vector<ChangeStamp> all() const;

 private:
  std::map<std::pair<MarkAspect, ItemId>, ChangeStamp> stamps_;
};

}  // namespace hearth::home
