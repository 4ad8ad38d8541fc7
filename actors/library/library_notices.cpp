#include "actors/library/library_notices.hpp"

#include <algorithm>

namespace hearth::home {

std::optional<PersonalNotice> notice_of(const PersonalChange& change, bool is_new_play,
                                        const Result<ItemsPage>& changed,
                                        const LibraryCaller& caller) {
  if (!changed) {
    return std::nullopt;
  }
  if (const auto& items = changed.value().items; is_new_play && !items.empty()) {
    const auto now_ms = caller.now.time_since_epoch().count();
    const bool is_dated = change.made_at_ms > 0;
    return PersonalNotice{PersonalNotice::Kind::played, caller.account, items.front(),
                          is_dated ? std::min(now_ms, change.made_at_ms) : now_ms,
                          is_dated && std::get<CountPlay>(change.command).time == PlayTime::began};
  }
  const auto* queue = change.as<SaveQueue>();
  if (queue == nullptr || queue->index >= queue->items.size()) {
    return std::nullopt;
  }
  return PersonalNotice{.kind = PersonalNotice::Kind::reached,
                        .account = caller.account,
                        .entry = queue->items[queue->index]};
}

}  // namespace hearth::home
