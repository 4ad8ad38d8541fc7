#include "actors/library/marks/change_stamps.hpp"

#include "messages/home/views.hpp"

#include <range/v3/range/conversion.hpp>
#include <range/v3/view/map.hpp>

#include <algorithm>

namespace hearth::home {

void ChangeStamps::add(const std::vector<ChangeStamp>& stamps) {
  for (const auto& stamp : stamps) {
    stamps_.insert_or_assign({stamp.aspect, stamp.subject}, stamp);
  }
  if (stamps_.size() > change_stamps_max) {
    auto newest = all();
    std::ranges::stable_sort(newest, std::greater(), &ChangeStamp::at_ms);
    newest.resize(change_stamps_max / 2);
    // The time of "Clear history" must never be forgotten.
    std::erase_if(stamps_, [](auto& each) { return each.first.second != view_id(View::history); });
    add(newest);
  }
}

const ChangeStamp* ChangeStamps::find(MarkAspect aspect, const ItemId& subject) const {
  const auto found = stamps_.find({aspect, subject});
  return found == stamps_.end() ? nullptr : &found->second;
}

std::vector<ChangeStamp> ChangeStamps::all() const {
  return stamps_ | ranges::views::values | ranges::to<std::vector>();
}

}  // namespace hearth::home
