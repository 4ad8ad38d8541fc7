#include "actors/library/lists/series_progress.hpp"

#include "actors/library/entries/film_files.hpp"

#include <algorithm>
#include <cstdint>
#include <tuple>

namespace hearth::home {

namespace {

/// The season with which an episode is watched. Zero: it is a special without a place.
std::uint32_t watched_season(const StoredEntry& episode) {
  const auto& facts = film_facts(episode);
  return facts.season != 0 ? facts.season : facts.before_season;
}

bool is_watched_before(const StoredEntry& one, const StoredEntry& other) {
  const auto place = [](const StoredEntry& episode) {
    const auto& facts = film_facts(episode);
    const bool is_placed = facts.before_season != 0;
    const auto number = is_placed ? std::max(facts.before_episode, 1U) : facts.episode;
    // Zero minus one is the highest number.
    return std::tuple(watched_season(episode) - 1U, number - 1U, !is_placed);
  };
  return place(one) != place(other) ? place(one) < place(other) : is_earlier_episode(one, other);
}

/// A file with several episodes is followed by the one after its last.
bool follows_episode(const StoredEntry& later, const StoredEntry& episode) {
  const auto& one = film_facts(episode);
  const auto& other = film_facts(later);
  const bool is_repeat = one.season == other.season && one.episode != 0 &&
                         other.episode >= one.episode &&
                         other.episode <= std::max(one.episode, one.last_episode) &&
                         (other.episode != one.episode || other.part <= one.part);
  return !is_repeat && is_watched_before(episode, later);
}

/// The earliest of `episodes` that follows `after`, which may be `no_slot`.
Slot first_episode_after(const CatalogueStore& store, const std::vector<Slot>& episodes,
                         Slot after) {
  auto first = no_slot;
  for (const auto slot : episodes) {
    if ((after == no_slot || follows_episode(store.at(slot), store.at(after))) &&
        (first == no_slot || is_watched_before(store.at(slot), store.at(first)))) {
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
  const auto number = watched_season(store.at(episode));
  if (number == 0) {
    return first_episode_after(store, groups.files(season), episode);
  }
  // Later seasons are read only at the end of this one.
  const auto next_within = [&](std::uint32_t last_season) {
    auto next = no_slot;
    for (const auto& each : groups.at(series_holding(groups, season)).albums) {
      const auto own = film_facts(store.at(groups.at(each.first).picture)).season;
      if (own != 0 && (own < number || own > last_season)) {
        continue;
      }
      const auto first = first_episode_after(store, groups.files(each.first), episode);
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
                      is_watched_before(store.at(last), store.at(slot))))) {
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
