#include "actors/library/films/series_progress.hpp"

#include "actors/library/films/film_files.hpp"

#include <algorithm>

namespace hearth::home {

namespace {

/// A file with several episodes is followed by the one after its last.
bool follows_episode(const StoredEntry& later, const StoredEntry& episode) {
  const auto& one = film_facts(episode);
  const auto& other = film_facts(later);
  const bool is_repeat = one.season == other.season && one.episode != 0 && other.episode != 0 &&
                         other.episode <= std::max(one.episode, one.last_episode) &&
                         (other.episode != one.episode || other.part <= one.part);
  return !is_repeat && is_earlier_episode(episode, later);
}

/// The earliest of `episodes` that follows `after`, which may be `no_slot`.
Slot first_episode_after(const CatalogueStore& store, const std::vector<Slot>& episodes,
                         Slot after) {
  auto first = no_slot;
  for (const auto slot : episodes) {
    if ((after == no_slot || follows_episode(store.at(slot), store.at(after))) &&
        (first == no_slot || is_earlier_episode(store.at(slot), store.at(first)))) {
      first = slot;
    }
  }
  return first;
}

}  // namespace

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

Slot episode_after(const LibraryItems& items, Slot episode) {
  const auto& store = items.store();
  const auto& groups = items.groups();
  const auto season = groups.group_of(episode);
  const auto next = first_episode_after(store, groups.files(season), episode);
  if (next != no_slot) {
    return next;
  }
  auto later = episodes_in(groups, series_holding(groups, season));
  std::erase_if(later, [&](Slot slot) { return film_facts(store.at(slot)).season == 0; });
  return first_episode_after(store, later, episode);
}

SeriesProgress progress_in(const LibraryItems& items, Slot group) {
  const auto& store = items.store();
  const auto episodes = episodes_in(items.groups(), group);
  const auto is_special = [&](Slot slot) { return film_facts(store.at(slot)).season == 0; };
  const bool has_only_specials = std::ranges::all_of(episodes, is_special);
  SeriesProgress progress{static_cast<std::uint32_t>(episodes.size())};
  std::vector<Slot> unwatched;
  auto last = no_slot;
  bool is_unfinished = false;
  for (const auto slot : episodes) {
    const auto marks = items.marks({Ref::Table::entries, slot});
    progress.watched_count += marks.play_count == 0 ? 0U : 1U;
    if (is_special(slot) && !has_only_specials) {
      continue;
    }
    if (marks.play_count == 0) {
      unwatched.push_back(slot);
    }
    const bool is_begun = marks.play_count != 0 || marks.position_ms != 0;
    if (is_begun && (last == no_slot || marks.played_at_ms > progress.played_at_ms ||
                     (marks.played_at_ms == progress.played_at_ms &&
                      is_earlier_episode(store.at(last), store.at(slot))))) {
      last = slot;
      is_unfinished = marks.position_ms != 0;
      progress.played_at_ms = marks.played_at_ms;
    }
  }
  progress.up_next = is_unfinished ? last : first_episode_after(store, unwatched, last);
  progress.continues = last != no_slot && !is_unfinished && progress.up_next != no_slot;
  if (progress.up_next == no_slot) {
    progress.up_next = first_episode_after(store, unwatched, no_slot);
  }
  return progress;
}

}  // namespace hearth::home
