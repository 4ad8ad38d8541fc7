#include "actors/library/lists/film_marks.hpp"

#include "actors/library/entries/photo_shots.hpp"
#include "actors/library/lists/series_progress.hpp"
#include "actors/library/lists/whole_film.hpp"
#include "messages/home/personal_changed.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <tuple>
#include <utility>

namespace hearth::home {

namespace {

/// One of several ids with a common favourite, rating and play state, such as a film's files. For a
/// later part, the times give its span in the film, and its resume position counts from `start_ms`.
struct MarkHolder {
  ItemId id;
  std::uint64_t start_ms = 0;
  std::uint64_t end_ms = std::numeric_limits<std::uint64_t>::max();
};

std::vector<MarkHolder> holders_of_file(const LibraryItems& items, Slot file) {
  const auto& store = items.store();
  const auto& cards = items.index().cards();
  std::vector<MarkHolder> holders;
  const auto add_names = [&](Slot best, MarkHolder holder) {
    holders.push_back(holder);
    for (const auto name : cards.hard_links().names_of(best)) {
      if (name != best) {
        holder.id = store.at(name).id;
        holders.push_back(holder);
      }
    }
  };
  const auto best = cards.hard_links().best_name(file);
  if (cards.versions(best).empty() && !cards.hard_links().names_of(best).empty()) {
    add_names(best, {store.at(best).id});
  }
  for (const auto& version : cards.versions(best)) {
    std::uint64_t start_ms = 0;
    for (const auto part : joined_parts(items, version.front())) {
      const auto end_ms = start_ms + store.at(part).duration_ms;
      add_names(part, start_ms == 0 ? MarkHolder{store.at(part).id}
                                    : MarkHolder{store.at(part).id, start_ms, end_ms});
      start_ms = end_ms;
    }
  }
  return holders;
}

std::vector<MarkHolder> holders_of_group(const LibraryItems& items, Slot group) {
  const auto& own = items.groups().at(group);
  std::vector<MarkHolder> holders;
  if (own.collection != Collection::series && own.collection != Collection::season) {
    return holders;
  }
  for (const auto& [id, episodes] : items.index().cards().former_ids()) {
    if (items.view().personal().marks().contains(id) && items.groups().find(id) == no_slot &&
        group_formerly(items, id) == group) {
      holders.push_back({id});
    }
  }
  if (!holders.empty()) {
    holders.push_back({own.id});
  }
  return holders;
}

/// Returns the ids that share a user's favourite, rating and plays with `ref`, including its own,
/// such as the files of one film. The result is empty if there is no other id.
std::vector<MarkHolder> holders_with(const LibraryItems& items, Ref ref) {
  std::vector<MarkHolder> holders;
  if (ref.is_entry()) {
    holders = holders_of_file(items, ref.slot());
  } else if (ref.is_group()) {
    holders = holders_of_group(items, ref.slot());
  }
  if (holders.size() < 2 || std::ranges::count(holders, items.id(ref), &MarkHolder::id) == 0) {
    holders.clear();
  }
  return holders;
}

/// Merges a user's favourite, rating and plays over several ids of one film, series or season. The
/// most recent play supplies the resume position.
PersonalMarks merged_marks(const PersonalData& data, const std::vector<MarkHolder>& holders) {
  PersonalMarks sum;
  for (const auto& holder : holders) {
    const auto found = data.marks().find(holder.id);
    if (found == data.marks().end()) {
      continue;
    }
    auto own = found->second;
    own.position_ms += own.position_ms == 0 ? 0 : holder.start_ms;
    if (std::tie(own.played_at_ms, own.position_ms) > std::tie(sum.played_at_ms, sum.position_ms)) {
      sum.played_at_ms = own.played_at_ms;
      sum.position_ms = own.position_ms;
    }
    sum.favourite_at_ms = std::max(sum.favourite_at_ms, own.favourite_at_ms);
    sum.play_count = std::max(sum.play_count, own.play_count);
    sum.rating = std::max(sum.rating, own.rating);
    sum.is_rated = sum.is_rated || own.is_rated;
    sum.is_hidden = sum.is_hidden || own.is_hidden;
  }
  return sum;
}

PersonalMarks marks_for_holder(PersonalMarks marks, const MarkHolder& holder) {
  const bool is_within = marks.position_ms > holder.start_ms && marks.position_ms < holder.end_ms;
  marks.position_ms = is_within ? marks.position_ms - holder.start_ms : 0;
  return marks;
}

std::vector<MarkHolder> holders_of(const LibraryItems& items, const ItemId& id) {
  const auto ref = items.find(id);
  return ref ? holders_with(items, *ref) : std::vector<MarkHolder>();
}

/// Returns the marks that the other files of a photo's shot (such as RAW) have without their
/// favourite. Files that are no favourite are left out.
std::vector<MarkedItem> unfavoured_shot(const ItemId& id, const LibraryItems& items) {
  std::vector<MarkedItem> changed;
  const auto photo = items.store().find(id);
  if (photo == no_slot) {
    return changed;
  }
  for (const auto other : PhotoShots(items.store()).others(items.store().at(photo))) {
    if (auto marks = items.marks({Ref::Table::entries, other});
        std::exchange(marks.favourite_at_ms, 0) != 0) {
      changed.push_back({items.store().at(other).id, marks});
    }
  }
  return changed;
}

/// Returns the marks that `event` leads to, if they are to be copied to other ids. A relative
/// change, such as "count a play", becomes absolute values for that.
std::vector<MarkedItem> marks_to_spread(const PersonalChanged& event, const LibraryItems& items) {
  if (const auto* replaced = event.as<MarksReplaced>()) {
    return replaced->marks;
  }
  // A resume position is not copied to a film's other files: it changes often, and the latest wins.
  if (!event.is<AddFavourite, RemoveFavourite, CountPlay>()) {
    return {};
  }
  const auto id = items_marked_by(event).front();
  auto changed =
      event.is<RemoveFavourite>() ? unfavoured_shot(id, items) : std::vector<MarkedItem>();
  if (!changed.empty() || !holders_of(items, id).empty()) {
    PersonalData data(PersonalAccount{.marks = {{id, items.marks(items.find(id).value())}}});
    data.apply(event);
    changed.insert(changed.begin(), {id, data.marks_of(id)});
  }
  return changed;
}

}  // namespace

Slot group_formerly(const LibraryItems& items, const ItemId& id) {
  const auto& cards = items.index().cards();
  const auto found = cards.former_ids().find(id);
  if (found == cards.former_ids().end()) {
    return no_slot;
  }
  const auto& store = items.store();
  const auto episode = std::ranges::min(found->second, {}, [&store](Slot slot) {
    return std::pair(store.at(slot).added_at_ms, store.at(slot).id);
  });
  const auto season = items.groups().group_of(cards.lead_of(episode));
  return season == no_slot || cards.is_former_season(episode, id)
             ? season
             : series_holding(items.groups(), season);
}

Slot book_of(const LibraryItems& items, const ItemId& item) {
  const auto& store = items.store();
  const auto file = store.find(item);
  const bool is_part = file != no_slot && store.at(file).is_audiobook &&
                       (store.at(file).album != TextId::empty || store.at(file).track != 0);
  return is_part ? items.groups().group_of(items.index().cards().lead_of(file)) : no_slot;
}

std::optional<PersonalMarks> shared_marks(const LibraryItems& items, Ref ref) {
  const auto holders = holders_with(items, ref);
  if (holders.empty()) {
    return std::nullopt;
  }
  return marks_for_holder(merged_marks(items.view().personal(), holders),
                          *std::ranges::find(holders, items.id(ref), &MarkHolder::id));
}

Ref listed_for_marks(const LibraryItems& items, Ref ref) {
  return ref.is_entry() && items.index().cards().hides(ref.slot()) &&
                 !holders_with(items, ref).empty()
             ? Ref(Ref::Table::entries, items.index().cards().lead_of(ref.slot()))
             : ref;
}

void spread_marks(PersonalChanged& event, const LibraryItems& items) {
  std::map<ItemId, PersonalMarks> spread;
  for (auto [id, marks] : marks_to_spread(event, items)) {
    const auto holders = holders_of(items, id);
    spread[id] = marks;
    if (!holders.empty() && marks.position_ms != 0) {
      marks.position_ms += std::ranges::find(holders, id, &MarkHolder::id)->start_ms;
    }
    for (const auto& holder : holders) {
      spread[holder.id] = marks_for_holder(marks, holder);
    }
  }
  MarksReplaced replaced;
  for (const auto& [id, marks] : spread) {
    replaced.marks.push_back({id, marks});
  }
  if (!spread.empty()) {
    event.what = std::move(replaced);
  }
}

}  // namespace hearth::home
