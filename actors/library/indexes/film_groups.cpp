#include "actors/library/indexes/film_groups.hpp"

#include "actors/library/entries/film_files.hpp"
#include "actors/library/names/film_names.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

namespace hearth::home {

namespace {

/// Picks the episode that supplies a season's or a series' details. It prefers one that lies in a
/// folder of its series, and then the earlier one.
Slot describing_episode(const CatalogueStore& store, const LibraryScope& scope, Slot best,
                        Slot other) {
  if (best == no_slot) {
    return other;
  }
  const auto has_folder = [&](Slot slot) {
    return series_of(store, scope, store.at(slot)).folder != nullptr;
  };
  if (has_folder(best) != has_folder(other)) {
    return has_folder(best) ? best : other;
  }
  return is_earlier_episode(store.at(other), store.at(best)) ? other : best;
}

}  // namespace

void summarise_season(const CatalogueStore& store, const LibraryScope& scope,
                      const std::vector<Slot>& episodes, LibraryGroup& season) {
  season.picture = no_slot;
  season.added_at_ms = 0;
  for (const auto slot : episodes) {
    season.picture = describing_episode(store, scope, season.picture, slot);
    season.added_at_ms = std::max(season.added_at_ms, store.at(slot).added_at_ms);
  }
  const auto& first = store.at(season.picture);
  const auto number = film_facts(first).season;
  season.title = number == 0 ? "Specials" : "Season " + std::to_string(number);
  season.year = first.year;
}

void summarise_series(const CatalogueStore& store, const LibraryScope& scope,
                      const LibraryGroups& groups, LibraryGroup& series) {
  series.picture = no_slot;
  series.added_at_ms = 0;
  for (const auto& each : series.albums) {
    const auto& season = groups.at(each.first);
    series.picture = describing_episode(store, scope, series.picture, season.picture);
    series.added_at_ms = std::max(series.added_at_ms, season.added_at_ms);
  }
  if (series.picture != no_slot) {
    const auto seen = series_of(store, scope, store.at(series.picture));
    series.title = seen.title;
    series.year = seen.year;
    series.genre = seen.folder == nullptr ? TextId::empty : seen.folder->genre;
  }
}

void number_nameless_series(const CatalogueStore& store, const LibraryScope& scope,
                            std::deque<LibraryGroup>& groups, std::vector<Slot>& changed) {
  std::map<std::string, std::map<ItemId, Slot>> by_title;
  for (Slot slot = 0; slot < groups.size(); ++slot) {
    if (const auto& group = groups[slot]; group.collection == Collection::series) {
      const auto seen = series_of(store, scope, store.at(group.picture));
      if (seen.folder == nullptr && read_season_name(seen.title)) {
        by_title[std::string(seen.title)].emplace(group.id, slot);
      }
    }
  }
  for (const auto& [title, namesakes] : by_title) {
    for (std::size_t number = 0; const auto& [id, slot] : namesakes) {
      const auto shown = ++number == 1 ? title : title + " (" + std::to_string(number) + ')';
      if (std::exchange(groups[slot].title, shown) != shown) {
        changed.push_back(slot);
      }
    }
  }
}

}  // namespace hearth::home
