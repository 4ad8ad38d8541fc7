#include "actors/library/marks/personal_history.hpp"

#include "messages/base/invariant.hpp"

#include <algorithm>
#include <functional>
#include <numeric>
#include <utility>

namespace hearth::home {

namespace {

std::size_t history_ids_of(const HistoryEntry& entry) {
  return entry.marks.size() + entry.queue.items.size();
}

std::size_t history_ids_in(const std::vector<HistoryEntry>& entries) {
  return std::transform_reduce(entries.begin(), entries.end(), std::size_t{0}, std::plus(),
                               history_ids_of);
}

}  // namespace

void PersonalHistory::add(const HistoryEntry& entry) {
  if (entry.step.id.is_zero()) {
    return;
  }
  if (!entries_.empty() && entries_.back().step.id == entry.step.id) {
    auto& last = entries_.back();
    last.marks.insert(last.marks.end(), entry.marks.begin(), entry.marks.end());
    last.step.at_ms = entry.step.at_ms;
    ++last.step.others;
  } else {
    entries_.push_back(entry);
  }
  ids_ += history_ids_of(entry);
  while (entries_.size() > history_steps_max || ids_ > history_ids_max) {
    ids_ -= history_ids_of(entries_.front());
    entries_.erase(entries_.begin());
  }
  HEARTH_SLOW_INVARIANT(ids_ == history_ids_in(entries_));
}

void PersonalHistory::forget(const std::vector<ChangeId>& ids) {
  const auto is_forgotten = [&ids](const HistoryEntry& entry) {
    return std::ranges::find(ids, entry.step.id) != ids.end();
  };
  bool is_queue_forgotten = false;
  for (auto& entry : entries_) {
    if (entry.step.kind == HistoryKind::queue &&
        std::exchange(is_queue_forgotten, is_forgotten(entry))) {
      entry.queue = {};
      entry.step.file = {};
      entry.step.position_ms = 0;
    }
  }
  std::erase_if(entries_, is_forgotten);
  ids_ = history_ids_in(entries_);
}

void PersonalHistory::relink(const std::map<ItemId, Relink>& by_former) {
  const auto follow = [&by_former](ItemId& id) {
    if (const auto found = by_former.find(id); found != by_former.end()) {
      id = found->second.to;
    }
  };
  for (auto& [step, marks, queue, tv] : entries_) {
    for (auto* id : {&step.item, &step.list, &step.file, &queue.list}) {
      follow(*id);
    }
    std::ranges::for_each(marks, follow, &MarkedItem::item);
    std::ranges::for_each(queue.items, follow);
  }
}

const HistoryEntry* PersonalHistory::find(const ChangeId& id) const {
  const auto found = std::ranges::find(entries_, id, [](auto& each) { return each.step.id; });
  return found == entries_.end() ? nullptr : &*found;
}

}  // namespace hearth::home
