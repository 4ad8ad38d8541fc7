#include "actors/library/marks/succession_table.hpp"

#include "messages/base/invariant.hpp"

#include <range/v3/range/conversion.hpp>
#include <range/v3/view/map.hpp>

#include <algorithm>

namespace hearth::home {

void SuccessionTable::put(const Succession& succession) {
  const auto former = succession.former;
  const auto replaced = by_former_.extract(former);
  if (replaced) {
    for (const auto& heir : replaced.mapped().heirs) {
      heirs_and_formers_.erase({heir.id, former});
    }
  }
  for (const auto& heir : succession.heirs) {
    by_former_.try_emplace(former, succession);
    heirs_and_formers_.emplace(heir.id, former);
  }
  HEARTH_SLOW_INVARIANT(indexes_agree_on(succession) &&
                        (!replaced || indexes_agree_on(replaced.mapped())));
  if (by_former_.size() > successions_max) {
    auto oldest = by_former_ | ranges::views::values | ranges::to<std::vector>();
    std::ranges::sort(oldest, {}, &Succession::revision);
    oldest.resize(successions_max / 2);
    for (const auto& each : oldest) {
      put({each.former});
    }
  }
}

bool SuccessionTable::indexes_agree_on(const Succession& succession) const {
  const auto kept = by_former_.find(succession.former);
  return std::ranges::all_of(succession.heirs, [&](const Heir& heir) {
    const bool is_heir =
        kept != by_former_.end() && std::ranges::count(kept->second.heirs, heir.id, &Heir::id) != 0;
    return is_heir == heirs_and_formers_.contains({heir.id, succession.former});
  });
}

void SuccessionTable::rename(const ItemId& from, const ItemId& to) {
  for (const auto* each : this->to(from)) {
    auto changed = *each;
    std::ranges::find(changed.heirs, from, &Heir::id)->id = to;
    put(changed);
  }
  if (const auto* own = find(from)) {
    auto changed = *own;
    put({std::exchange(changed.former, to)});
    put(changed);
  }
}

const Succession* SuccessionTable::find(const ItemId& former, std::uint64_t after) const {
  const auto found = by_former_.find(former);
  return found == by_former_.end() || found->second.revision <= after ? nullptr : &found->second;
}

std::vector<const Succession*> SuccessionTable::to(const ItemId& heir) const {
  std::vector<const Succession*> found;
  for (auto at = heirs_and_formers_.lower_bound({heir, {}});
       at != heirs_and_formers_.end() && at->first == heir; ++at) {
    found.push_back(&by_former_.at(at->second));
  }
  return found;
}

bool SuccessionTable::has_guessed(const ItemId& heir, std::uint64_t after,
                                  std::uint64_t before) const {
  return std::ranges::any_of(to(heir), [&](const Succession* each) {
    return after < each->revision && each->revision < before &&
           (each->is_guess || has_guessed(each->former, after, each->revision));
  });
}

}  // namespace hearth::home
