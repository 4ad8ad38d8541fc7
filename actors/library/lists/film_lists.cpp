#include "actors/library/lists/film_lists.hpp"

#include "actors/library/entries/film_files.hpp"
#include "actors/library/entries/list_key.hpp"
#include "actors/library/entries/music_tags.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/lists/marked_lists.hpp"
#include "actors/library/lists/music_lists.hpp"
#include "actors/library/lists/series_progress.hpp"
#include "actors/library/names/film_names.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <set>
#include <string>

namespace hearth::home {

namespace {

struct ExtrasPlaces {
  std::vector<LibraryPlace> folders;
  /// If several films share the folder, an extra's file name must begin with one of these.
  std::vector<std::string> names;
};

ExtrasPlaces places_of_film(const CatalogueStore& store, const StoredEntry& film) {
  ExtrasPlaces places{{{store.text(film.folder), store.text(film.directory)}}, {}};
  const auto title = [](const StoredEntry& entry) {
    return entry.title().substr(0, entry.title().find(", part "));
  };
  const bool has_company = std::ranges::any_of(store.children(film.parent), [&](Slot slot) {
    return film_facts(store.at(slot)).role == VideoRole::film &&
           !is_same_title(title(store.at(slot)), title(film));
  });
  if (has_company) {
    places.names = {ascii_lower(name_stem(film.name())), ascii_lower(title(film))};
  }
  return places;
}

ExtrasPlaces places_of_extras(const LibraryItems& items, Ref subject) {
  const auto& store = items.store();
  if (subject.is_entry() && film_facts(store.at(subject.slot())).role == VideoRole::film) {
    return places_of_film(store, store.at(subject.slot()));
  }
  const auto& groups = items.groups();
  auto group = subject.is_group() ? subject.slot() : no_slot;
  if (subject.is_entry()) {
    group = groups.group_of(items.index().cards().lead_of(subject.slot()));
  }
  std::set<LibraryPlace> folders;
  for (const auto slot : group == no_slot ? std::vector<Slot>() : episodes_in(groups, group)) {
    const auto& episode = store.at(slot);
    if (const auto* folder = series_of(store, items.view().scope(), episode).folder) {
      const bool is_series = groups.at(group).collection == Collection::series;
      folders.insert(
          {store.text(episode.folder), store.text(is_series ? folder->path : episode.directory)});
    }
  }
  return {{folders.begin(), folders.end()}, {}};
}

/// Whether the bonus video `extra` lies under a subfolder that holds another film or an episode.
bool is_beside_other_film(const CatalogueStore& store, const StoredEntry& extra,
                          const StoredEntry& film) {
  for (auto folder = store.find(extra.parent);
       folder != no_slot && store.at(folder).id != film.parent;
       folder = store.find(store.at(folder).parent)) {
    if (std::ranges::any_of(store.children(store.at(folder).id), [&](Slot slot) {
          const auto& other = store.at(slot);
          return is_production(other) && film_facts(other).role != VideoRole::extra;
        })) {
      return true;
    }
  }
  return false;
}

std::set<Ref> extras_of(const LibraryItems& items, Ref subject, Refs extras) {
  const auto& store = items.store();
  const auto places = places_of_extras(items, subject);
  const LibraryScope within(places.folders);
  const bool is_film =
      subject.is_entry() && film_facts(store.at(subject.slot())).role == VideoRole::film;
  std::erase_if(extras, [&](Ref ref) {
    const auto& extra = store.at(ref.slot());
    const auto begins_with = [name = ascii_lower(extra.name())](const std::string& start) {
      return name.starts_with(start) && name.find_first_of(" ._-", start.size()) == start.size();
    };
    return !store.is_in(within, ref.slot()) ||
           (!places.names.empty() && std::ranges::none_of(places.names, begins_with)) ||
           (is_film && is_beside_other_film(store, extra, store.at(subject.slot())));
  });
  return {extras.begin(), extras.end()};
}

}  // namespace

ListSource videos_source(const LibraryItems& items, VideoRole role) {
  const auto& store = items.store();
  auto source = items.index().entries(store, [&store, role, &index = items.index()](Slot slot) {
    const auto& entry = store.at(slot);
    const auto own = film_facts(entry).role;
    return entry.kind == ItemKind::video &&
           (own == VideoRole::none ? VideoRole::film : own) == role &&
           (role != VideoRole::clip || index.is_in_timeline(slot));
  });
  if (role == VideoRole::extra) {
    return source;
  }
  const auto* zones = role == VideoRole::clip ? &items.index().zones(store) : nullptr;
  source.key = [&items, role, zones](Ref ref) {
    const auto& entry = items.store().at(ref.slot());
    ListKey key;
    if (role == VideoRole::episode) {
      const auto series = series_of(items.store(), items.view().scope(), entry);
      return key.text(without_article(series.title)).number(series.year).then(episode_key(entry));
    }
    if (role == VideoRole::film) {
      key.text(sort_title_of(items.store(), ref.slot())).number(entry.year);
    } else {
      key.time(zones->date_of(items.store(), ref.slot())).descending();
    }
    return key.file_name(entry.name()).then(entry.id);
  };
  return source;
}

ListSource extras_source(const LibraryItems& items, const ItemId& film) {
  auto all = videos_source(items, VideoRole::extra);
  if (film.is_zero()) {
    return all;
  }
  const auto candidates = [&items, film, all] {
    const auto subject = items.find(film);
    if (!subject) {
      return Refs();
    }
    // Each version of a film may have a folder with extras of its own.
    std::set<Ref> subjects{*subject};
    for (const auto& version :
         items.index().cards().versions(subject->is_entry() ? subject->slot() : no_slot)) {
      subjects.emplace(Ref::Table::entries, version.front());
    }
    const auto extras = items.index().lists().views.get("all extras")->members(all);
    std::set<Ref> found;
    for (const auto each : subjects) {
      found.merge(extras_of(items, each, extras));
    }
    return Refs(found.begin(), found.end());
  };
  return {candidates, {}, all.key};
}

ListSource next_up_source(const LibraryItems& items) {
  auto source = derived_source(watched_episodes(items), [&items](const Refs& watched) {
    const auto& groups = items.groups();
    auto begun = series_with_deleted_episodes(items);
    for (const auto episode : watched) {
      const auto group = groups.group_of(episode.slot());
      if (group != no_slot && groups.at(group).collection == Collection::season) {
        begun.insert(series_holding(groups, group));
      }
    }
    Refs next;
    for (const auto series : begun) {
      if (const auto progress = progress_in(items, series);
          progress.continues && !items.marks({Ref::Table::groups, series}).is_hidden) {
        next.emplace_back(Ref::Table::entries, progress.up_next);
      }
    }
    return next;
  });
  source.key = [&items](Ref ref) {
    const auto& groups = items.groups();
    const auto series = series_holding(groups, groups.group_of(ref.slot()));
    return ListKey().time(progress_in(items, series).played_at_ms).descending().then(items.id(ref));
  };
  return source;
}

ListSource series_source(const LibraryItems& items, Slot group) {
  const auto& groups = items.groups();
  const auto& store = items.store();
  if (groups.at(group).collection == Collection::season) {
    return {[&groups, group] { return refs_to(Ref::Table::entries, groups.files(group)); },
            [&groups, group](Ref ref) {
              return ref.is_entry() && groups.group_of(ref.slot()) == group;
            },
            [&store](Ref ref) { return episode_key(store.at(ref.slot())); }};
  }
  const auto candidates = [&groups, group] {
    Refs seasons;
    for (const auto& season : groups.at(group).albums) {
      seasons.emplace_back(Ref::Table::groups, season.first);
    }
    return seasons;
  };
  return {candidates, {}, [&groups, &store](Ref ref) {
            const auto& season = groups.at(ref.slot());
            return ListKey().ordinal(film_facts(store.at(season.picture)).season).then(season.id);
          }};
}

}  // namespace hearth::home
