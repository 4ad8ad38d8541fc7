#include "actors/library/lists/series_progress.hpp"

#include "actors/library/entries/film_files.hpp"
#include "actors/library/entries/list_key.hpp"
#include "actors/library/lists/film_marks.hpp"

#include <algorithm>
#include <cstdint>
#include <tuple>

namespace hearth::home {

namespace {

/// Returns an episode's season. A special gets the season that its NFO file puts it in, or zero.
std::uint32_t watched_season(const StoredEntry& episode) {
  const auto& facts = film_facts(episode);
  return facts.season != 0 ? facts.season : facts.before_season;
}

ViewingOrder::Place viewing_place(const StoredEntry& episode) {
  const auto& facts = film_facts(episode);
  const bool is_placed = facts.before_season != 0;
  const std::uint64_t before =
      facts.before_episode == UINT32_MAX ? UINT64_MAX : std::max(facts.before_episode, 1U);
  const auto number = is_placed ? before : episode_rank(episode);
  // Season zero wraps around to the highest number, so unplaced specials sort last.
  return {watched_season(episode) - 1U, number, !is_placed};
}

bool is_watched_before(const StoredEntry& one, const StoredEntry& other) {
  return viewing_place(one) != viewing_place(other) ? viewing_place(one) < viewing_place(other)
                                                    : is_earlier_episode(one, other);
}

/// Whether `later` comes after `episode` in viewing order and is not another copy of its content.
bool follows_episode(const StoredEntry& later, const StoredEntry& episode) {
  const auto& one = film_facts(episode);
  const auto& other = film_facts(later);
  const bool is_repeat = one.season == other.season && episode.disc == later.disc &&
                         one.episode != 0 && other.episode >= one.episode &&
                         other.episode <= std::max(one.episode, one.last_episode) &&
                         (other.episode != one.episode || other.part <= one.part);
  const bool has_other_title = other.episode == one.episode &&
                               other.last_episode == one.last_episode && one.keys.label != 0 &&
                               other.keys.label != 0 && other.keys.label != one.keys.label;
  return (!is_repeat || has_other_title) && is_watched_before(episode, later);
}

Slot first_episode_after(const CatalogueStore& store, const std::vector<Slot>& episodes,
                         const StoredEntry* after) {
  auto first = no_slot;
  for (const auto slot : episodes) {
    if ((after == nullptr || follows_episode(store.at(slot), *after)) &&
        (first == no_slot || is_watched_before(store.at(slot), store.at(first)))) {
      first = slot;
    }
  }
  return first;
}

/// Returns the series of a deleted episode, or `no_slot`. The series may have been renamed since.
Slot series_of_deleted(const LibraryItems& items, Ref deleted) {
  const auto& known = *items.view().known();
  const auto& episode = known.at(deleted.slot());
  // An imported episode lies in no media folder, so no scope but the whole holds its series.
  const auto named = episode.folder == TextId::empty
                         ? series_of(known, LibraryScope::all(), episode)
                         : series_of(known, items.view().scope(), episode);
  auto series = items.groups().find(named.id());
  series = series == no_slot ? group_formerly(items, named.id()) : series;
  const auto other =
      series != no_slot || named.folder == nullptr
          ? no_slot
          : episode_in(items.store(), {known.text(episode.folder), known.text(named.folder->path)});
  return other == no_slot
             ? series
             : items.groups().find(
                   series_of(items.store(), items.view().scope(), items.store().at(other)).id());
}

/// Returns the caller's watched episodes that were deleted, sorted by the slot of their series.
const Refs& deleted_episodes(const LibraryItems& items) {
  static const Refs none;
  const auto* known = items.view().known();
  if (known == nullptr) {
    return none;
  }
  const auto contains = [&items, known](Ref ref) {
    return ref.is_missing() && film_facts(known->at(ref.slot())).role == VideoRole::episode &&
           items.find_missing(items.id(ref)) && items.marks(ref).play_count != 0 &&
           series_of_deleted(items, ref) != no_slot;
  };
  const auto key = [&items](Ref ref) {
    return ListKey().number(series_of_deleted(items, ref)).then(items.id(ref));
  };
  static_cast<void>(items.groups());  // This call can invalidate cached lists, so it comes first.
  return items.index()
      .lists()
      .with_missing.get(to_text(items.view().account()) + "deleted episodes")
      ->sorted({[known] { return refs_below(Ref::Table::missing, known->slot_count()); }, contains,
                key});
}

struct LastPlayed {
  const StoredEntry* episode = nullptr;
  PersonalMarks marks = {};

  void take(const StoredEntry& other, const PersonalMarks& its) {
    if ((its.play_count != 0 || its.position_ms != 0) &&
        (episode == nullptr || its.played_at_ms > marks.played_at_ms ||
         (its.played_at_ms == marks.played_at_ms && is_watched_before(*episode, other)))) {
      *this = {&other, its};
    }
  }
};

LastPlayed last_deleted_in(const LibraryItems& items, Slot group) {
  const bool is_season = items.groups().at(group).collection == Collection::season;
  LastPlayed last;
  for (const auto ref : deleted_episodes_in(items, group)) {
    const auto& episode = items.view().known()->at(ref.slot());
    if (is_season || watched_season(episode) != 0) {
      last.take(episode, items.marks(ref));
    }
  }
  last.marks.position_ms = 0;  // A deleted episode cannot be resumed.
  return last;
}

}  // namespace

Refs deleted_episodes_in(const LibraryItems& items, Slot group) {
  const auto& own = items.groups().at(group);
  const bool is_season = own.collection == Collection::season;
  const auto series = is_season ? series_holding(items.groups(), group) : group;
  const auto holder = [&items](Ref ref) { return series_of_deleted(items, ref); };
  const auto& all = deleted_episodes(items);
  Refs deleted(std::ranges::lower_bound(all, series, {}, holder),
               std::ranges::upper_bound(all, series, {}, holder));
  std::erase_if(deleted, [&](Ref ref) {
    return is_season && film_facts(items.view().known()->at(ref.slot())).season !=
                            film_facts(items.store().at(own.picture)).season;
  });
  return deleted;
}

std::set<Slot> series_with_deleted_episodes(const LibraryItems& items) {
  std::set<Slot> series;
  for (const auto episode : deleted_episodes(items)) {
    series.insert(series_of_deleted(items, episode));
  }
  return series;
}

std::vector<Slot> episodes_in(const LibraryGroups& groups, Slot group) {
  const auto collection = groups.at(group).collection;
  auto episodes = collection == Collection::season ? groups.files(group) : std::vector<Slot>();
  if (collection == Collection::series) {
    for (const auto& season : groups.at(group).albums) {
      const auto& files = groups.files(season.first);
      episodes.insert(episodes.end(), files.begin(), files.end());
    }
  }
  return episodes;
}

Slot series_holding(const LibraryGroups& groups, Slot season) {
  return groups.at(season).holders.at(0);
}

ListSource viewing_order_source(const LibraryItems& items, Slot series) {
  const auto candidates = [&groups = items.groups(), series] {
    return refs_to(Ref::Table::entries, episodes_in(groups, series));
  };
  const auto key = [&store = items.store()](Ref ref) {
    const auto& episode = store.at(ref.slot());
    const auto [season, number, is_regular] = viewing_place(episode);
    return ListKey()
        .number(season)
        .number(number)
        .number(is_regular ? 1 : 0)
        .then(episode_key(episode));
  };
  return {candidates, {}, key};
}

Slot ViewingOrder::first_in(Slot season, const StoredEntry& after) {
  const auto& store = items_.store();
  auto& placed = seasons_[season];
  if (placed.empty()) {
    for (const auto slot : items_.groups().files(season)) {
      placed.emplace_back(viewing_place(store.at(slot)), slot);
    }
    std::ranges::sort(placed);
  }
  auto first = no_slot;
  auto at = std::ranges::lower_bound(placed, std::pair(viewing_place(after), Slot{0}));
  while (first == no_slot && at != placed.end()) {
    std::vector<Slot> alike;
    for (const auto place = at->first; at != placed.end() && at->first == place; ++at) {
      alike.push_back(at->second);
    }
    first = first_episode_after(store, alike, &after);
  }
  return first;
}

Slot ViewingOrder::after(Slot episode) {
  const auto& store = items_.store();
  const auto& groups = items_.groups();
  const auto season = groups.group_of(episode);
  const auto number = watched_season(store.at(episode));
  if (number == 0) {
    return first_in(season, store.at(episode));
  }
  const auto next_within = [&](std::uint32_t last_season) {
    auto next = no_slot;
    for (const auto& each : groups.at(series_holding(groups, season)).albums) {
      const auto own = film_facts(store.at(groups.at(each.first).picture)).season;
      if (own != 0 && (own < number || own > last_season)) {
        continue;
      }
      const auto first = first_in(each.first, store.at(episode));
      if (first != no_slot && watched_season(store.at(first)) - 1U < last_season &&
          (next == no_slot || is_watched_before(store.at(first), store.at(next)))) {
        next = first;
      }
    }
    return next;
  };
  const auto next = next_within(number);
  return next != no_slot ? next : next_within(UINT32_MAX);
}

SeriesProgress progress_in(const LibraryItems& items, Slot group) {
  const auto& store = items.store();
  const auto episodes = episodes_in(items.groups(), group);
  const auto is_special = [&](Slot slot) { return watched_season(store.at(slot)) == 0; };
  const bool has_only_specials = std::ranges::all_of(episodes, is_special);
  SeriesProgress progress{static_cast<std::uint32_t>(episodes.size())};
  std::vector<Slot> unwatched;
  std::vector<Slot> regular;
  auto last = last_deleted_in(items, group);
  for (const auto slot : episodes) {
    const auto marks = items.marks({Ref::Table::entries, slot});
    progress.watched_count += marks.play_count == 0 ? 0U : 1U;
    if (is_special(slot) && !has_only_specials) {
      continue;
    }
    if (marks.play_count == 0) {
      unwatched.push_back(slot);
    }
    regular.push_back(slot);
    last.take(store.at(slot), marks);
  }
  progress.played_at_ms = last.marks.played_at_ms;
  if (last.marks.position_ms != 0) {
    progress.up_next = store.find(last.episode->id);
    return progress;
  }
  progress.up_next =
      first_episode_after(store, last.marks.play_count > 1 ? regular : unwatched, last.episode);
  progress.continues = last.episode != nullptr && progress.up_next != no_slot;
  if (progress.up_next == no_slot) {
    progress.up_next = first_episode_after(store, unwatched, nullptr);
  }
  return progress;
}

}  // namespace hearth::home
