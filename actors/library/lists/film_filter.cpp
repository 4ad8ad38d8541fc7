#include "actors/library/lists/film_filter.hpp"

#include "actors/library/entries/film_files.hpp"
#include "actors/library/entries/list_key.hpp"
#include "actors/library/entries/music_tags.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/lists/container_files.hpp"
#include "actors/library/lists/marked_lists.hpp"
#include "actors/library/lists/music_filter.hpp"
#include "actors/library/lists/music_lists.hpp"
#include "actors/library/lists/series_progress.hpp"
#include "actors/library/names/named_ids.hpp"
#include "actors/library/names/packed_credits.hpp"
#include "actors/library/names/stable_hash.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/limits.hpp"
#include "messages/home/views.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <unordered_map>

namespace hearth::home {

namespace {

/// The folder of the series that `ref` is or belongs to. Null if the caller sees no such folder.
const StoredSeries* series_folder_for(const LibraryItems& items, Ref ref) {
  const auto& file =
      items.store().at(ref.is_group() ? items.groups().at(ref.slot()).picture : ref.slot());
  return film_facts(file).role == VideoRole::episode
             ? series_of(items.store(), items.view().scope(), file).folder
             : nullptr;
}

/// An episode has the genres of its series, unless it states its own.
TextId genre_tag_of(const LibraryItems& items, Ref ref) {
  auto genre = ref.is_group() ? TextId::empty : items.store().at(ref.slot()).genre;
  if (const auto* series = genre == TextId::empty ? series_folder_for(items, ref) : nullptr) {
    genre = series->genre;
  }
  return genre;
}

bool has_episodes(const LibraryItems& items, Ref ref) {
  const auto collection = collection_of(items, ref);
  return collection == Collection::series || collection == Collection::season;
}

std::uint32_t year_of_ref(const LibraryItems& items, Ref ref) {
  if (ref.is_group()) {
    return items.groups().at(ref.slot()).year;
  }
  return ref.is_entry() ? items.store().at(ref.slot()).year : 0;
}

bool has_wanted_name(const LibraryItems& items, Ref ref, const FilmFilter& wanted) {
  const auto name = fold_letters(items.is_media(ref) ? sort_title_of(items.store(), ref.slot())
                                                     : sort_name_of(items.item(ref)));
  return name.starts_with(wanted.name_start) && name >= wanted.name_from &&
         (wanted.name_below.empty() || name < wanted.name_below);
}

Slot album_at(const LibraryItems& items, Ref ref) {
  if (items.is_media(ref) && items.store().at(ref.slot()).kind == ItemKind::audio) {
    return items.groups().group_of(ref.slot());
  }
  return collection_of(items, ref) == Collection::album ? ref.slot() : no_slot;
}

/// The tests that a listed item must pass. They capture `this`, which forbids copying.
class Conditions {
 public:
  Conditions(const LibraryItems& items, const ListChoice& choice) : items_(items) {
    if (choice.selection) {
      want(*choice.selection);
      // The albums of a genre or an artist may also hold songs of other genres or artists.
      const auto parent = collection_of(items, choice.container);
      const std::set id{items.id(choice.container)};
      want_genres(parent == Collection::genre ? id : std::set<ItemId>());
      want_artists(parent == Collection::artist ? id : std::set<ItemId>(), {});
    }
    want(choice.filter);
  }
  Conditions(const Conditions&) = delete;
  Conditions& operator=(const Conditions&) = delete;
  ~Conditions() = default;

  [[nodiscard]] bool are_met_by(Ref ref) {
    return std::ranges::all_of(tests_, [ref](const auto& test) { return test(ref); });
  }

 private:
  void want(const Selection& wanted) {
    tests_.emplace_back([this, types = wanted.types](Ref ref) {
      const auto type = item_type_of(items_, ref);
      return type && types.contains(*type);
    });
    want_among(std::set(wanted.ids.begin(), wanted.ids.end()),
               [this](Ref ref) { return items_.id(ref); });
    if (!wanted.excluded.empty()) {
      tests_.emplace_back(
          [this, ids = wanted.excluded](Ref ref) { return !ids.contains(items_.id(ref)); });
    }
    want_among(wanted.years, [this](Ref ref) { return year_of_ref(items_, ref); });
    want_among(wanted.seasons, [this](Ref ref) {
      const auto file = has_episodes(items_, ref) ? items_.groups().at(ref.slot()).picture
                                                  : (ref.is_entry() ? ref.slot() : no_slot);
      return file == no_slot ? 0 : film_facts(items_.store().at(file)).season;
    });
    want_among(wanted.albums, [this](Ref ref) {
      return ref.is_entry() ? items_.index().album_of(ref.slot()) : ItemId{};
    });
    want_among(tag_keys(wanted.age_ratings),
               [this](Ref ref) { return tag_key(credits_at(ref).age_rating); });
    want_genres(wanted.genres);
    want_genres(genre_ids_of(wanted.genre_names));
    want_people(wanted.people);
    want_artists(wanted.artists, {});
    want_artists(wanted.album_artists, true);
    want_artists(wanted.guest_artists, false);
    want_mark(wanted.is_favourite, [](const auto& marks) { return marks.favourite_at_ms != 0; });
    want_mark(wanted.is_begun, [](const auto& marks) { return marks.position_ms != 0; });
    want_mark(wanted.is_played, [](const auto& marks) { return marks.play_count != 0; });
  }

  void want(const FilmFilter& filter) {
    if (!filter.genre.empty()) {
      want_genres(genre_ids_of({filter.genre}));
    }
    if (!filter.collection.empty()) {
      want_among(tag_keys({filter.collection}),
                 [this](Ref ref) { return tag_key(credits_at(ref).collection); });
    }
    if (filter.person != 0) {
      want_people({person_ids.with(filter.person)});
    }
    const FilmFilter names{.name_start = fold_letters(filter.name_start),
                           .name_from = fold_letters(filter.name_from),
                           .name_below = fold_letters(filter.name_below)};
    if (names != FilmFilter{}) {
      tests_.emplace_back([this, names](Ref ref) { return has_wanted_name(items_, ref, names); });
    }
    if (filter.is_unwatched) {
      want_mark(false, [](const auto& marks) { return marks.play_count != 0; });
    }
  }

  template <class Value, class Read>
  void want_among(const std::set<Value>& values, Read read) {
    if (!values.empty()) {
      tests_.emplace_back([values, read](Ref ref) { return values.contains(read(ref)); });
    }
  }

  void want_mark(std::optional<bool> wanted, bool (*has)(const PersonalMarks&)) {
    if (wanted) {
      tests_.emplace_back(
          [this, wanted, has](Ref ref) { return has(summed_marks(items_, ref)) == wanted; });
    }
  }

  void want_genres(const std::set<ItemId>& ids) {
    const auto is_wanted = [ids](std::string_view name) {
      return ids.contains(film_genre_id(name)) || ids.contains(group_id(Collection::genre, name));
    };
    auto test = [this, is_wanted, known = std::unordered_map<TextId, bool>()](Ref ref) mutable {
      if (collection_of(items_, ref) == Collection::album) {
        return std::ranges::any_of(items_.groups().at(ref.slot()).holders, [&](Slot slot) {
          const auto& holder = items_.groups().at(slot);
          return holder.collection == Collection::genre && is_wanted(holder.title);
        });
      }
      const bool has_tag = ref.is_entry() || has_episodes(items_, ref);
      const auto [at, is_new] = known.try_emplace(has_tag ? genre_tag_of(items_, ref) : TextId{});
      if (is_new) {
        at->second = std::ranges::any_of(genres_in(items_.store().text(at->first)), is_wanted);
      }
      return at->second;
    };
    if (!ids.empty()) {
      tests_.emplace_back(std::move(test));
    }
  }

  void want_people(const std::set<ItemId>& ids) {
    const auto is_wanted = [ids](std::string_view name) { return ids.contains(person_id(name)); };
    if (!ids.empty()) {
      tests_.emplace_back([this, is_wanted](Ref ref) {
        const auto& credits = credits_at(ref);
        return std::ranges::any_of(credits.cast, is_wanted, &CastMember::name) ||
               std::ranges::any_of(split_tag(credits.directors, {";"}), is_wanted);
      });
    }
  }

  /// Requires one of the artists `ids`. If `on_own_album` is true, that artist must be the album
  /// artist, and if it is false, must not be.
  void want_artists(const std::set<ItemId>& ids, std::optional<bool> on_own_album) {
    const auto is_by = [this, on_own_album](Ref ref, const ItemId& id) {
      const auto slot = items_.groups().find(id);
      if (slot == no_slot || items_.groups().at(slot).collection != Collection::artist) {
        return false;
      }
      const auto& artist = items_.groups().at(slot);
      const auto link = artist.albums.find(album_at(items_, ref));
      if (link == artist.albums.end() || !artist.lists(link->second)) {
        return false;
      }
      const bool is_own = (link->second.roles & role_bit(ArtistRole::album_artist)) != 0;
      return on_own_album.value_or(is_own) == is_own &&
             (is_own || ref.is_group() || is_track_of(items_, artist, ref.slot()));
    };
    if (!ids.empty()) {
      tests_.emplace_back([ids, is_by](Ref ref) {
        return std::ranges::any_of(ids, [&](const ItemId& id) { return is_by(ref, id); });
      });
    }
  }

  const FilmCredits& credits_at(Ref ref) { return film_credits_of(items_, ref, credits_); }

  static std::set<std::string> tag_keys(const std::set<std::string>& names) {
    std::set<std::string> found;
    std::ranges::transform(names, std::inserter(found, found.end()), tag_key);
    return found;
  }

  static std::set<ItemId> genre_ids_of(const std::set<std::string>& names) {
    std::set<ItemId> ids;
    std::ranges::transform(names, std::inserter(ids, ids.end()), film_genre_id);
    return ids;
  }

  const LibraryItems& items_;
  std::vector<std::function<bool(Ref)>> tests_;
  FilmCredits credits_;
};

/// FacetTally counts the items for each value of a filter, such as each genre, ignoring case.
class FacetTally {
 public:
  void add(std::string_view name) {
    if (name.empty() || name.size() > limits::name_bytes_max) {
      return;
    }
    auto& facet = facets_[tag_key(name)];
    // The spelling that sorts first is kept, so that the order of the calls does not matter.
    if (++facet.count == 1 || name < facet.name) {
      facet.name = name;
    }
  }

  [[nodiscard]] std::vector<FilmFacet> sorted() const {
    std::multimap<std::string, const FilmFacet*> by_name;
    for (const auto& [key, facet] : facets_) {
      by_name.emplace(ListKey().text(without_article(facet.name)).then(key), &facet);
    }
    std::vector<FilmFacet> facets;
    facets.reserve(by_name.size());
    for (const auto& [key, facet] : by_name) {
      facets.push_back(*facet);
    }
    facets.resize(std::min(facets.size(), film_facets_max));
    return facets;
  }

 private:
  std::map<std::string, FilmFacet> facets_;
};

}  // namespace

Collection collection_of(const LibraryItems& items, Ref ref) {
  return ref.is_group() ? items.groups().at(ref.slot()).collection : Collection::folder;
}

std::optional<ItemType> item_type_of(const LibraryItems& items, Ref ref) {
  if (ref.table() == Ref::Table::playlists) {
    return is_photo_album(items, ref) ? std::nullopt : std::optional(ItemType::playlist);
  }
  switch (collection_of(items, ref)) {
    case Collection::series: return ItemType::series;
    case Collection::season: return ItemType::season;
    case Collection::artist: return ItemType::artist;
    case Collection::album: return ItemType::album;
    case Collection::genre: return ItemType::genre;
    default: break;
  }
  if (!ref.is_entry()) {
    return std::nullopt;
  }
  const auto& entry = items.store().at(ref.slot());
  if (entry.kind == ItemKind::video) {
    const auto role = film_facts(entry).role;
    if (role == VideoRole::episode) {
      return ItemType::episode;
    }
    return role <= VideoRole::film ? ItemType::film : ItemType::other_video;
  }
  if (entry.is_playlist()) {
    return ItemType::playlist;
  }
  return entry.kind == ItemKind::audio ? std::optional(ItemType::song) : std::nullopt;
}

const FilmCredits& film_credits_of(const LibraryItems& items, Ref ref, FilmCredits& buffer) {
  if (ref.is_entry()) {
    return film_facts(items.store().at(ref.slot())).credits;
  }
  const auto* series =
      collection_of(items, ref) == Collection::series ? series_folder_for(items, ref) : nullptr;
  buffer = series == nullptr ? FilmCredits{} : unpack_credits(items.store().text(series->credits));
  return buffer;
}

PersonalMarks summed_marks(const LibraryItems& items, Ref ref) {
  auto marks = items.marks(ref);
  if (collection_of(items, ref) == Collection::album) {
    add_plays_of_tracks(items, ref.slot(), marks);
  } else if (has_episodes(items, ref)) {
    const auto progress = progress_in(items, ref.slot());
    marks.play_count = progress.watched_count < progress.episode_count ? 0 : 1;
    marks.played_at_ms = progress.played_at_ms;
  }
  return marks;
}

void keep_wanted(const LibraryItems& items, const ListChoice& choice, Refs& refs) {
  Conditions conditions(items, choice);
  std::erase_if(refs, [&conditions](Ref ref) { return !conditions.are_met_by(ref); });
}

bool takes_film_filter(Ref container) {
  const auto view = static_cast<View>(container.slot());
  return container.table() == Ref::Table::views &&
         (view == View::films || view == View::series || view == View::episodes);
}

bool is_about_films(const FilmFilter& filter) {
  return filter.is_unwatched || !filter.genre.empty() || !filter.collection.empty() ||
         filter.person != 0;
}

OpenList filtered_list(const LibraryItems& items, const OpenList& whole, const ListChoice& choice) {
  const auto& wanted = choice.filter;
  auto list = whole;
  list.source.contains = {};
  list.source.prepare = [whole](WorkBudget& budget) { return whole.advance(budget); };
  list.source.candidates = [&items, whole, choice] {
    auto refs = whole.members();
    keep_wanted(items, choice, refs);
    return refs;
  };
  // The account prefix makes the cache drop this list when the caller's watched state changes.
  list.name = wanted.is_unwatched ? to_text(items.view().account()) + " unwatched " : "";
  for (const auto& part :
       {whole.name, wanted.genre, wanted.collection, std::to_string(wanted.person),
        wanted.name_start, wanted.name_from, wanted.name_below}) {
    list.name.append(part).append(1, '\0');
  }
  list.cached = items.index().lists().containers.get(list.name);
  return list;
}

OpenList shuffled_list(const OpenList& whole, std::uint32_t seed) {
  const auto shuffled = [whole, seed] {
    auto refs = whole.sorted();
    std::uint64_t drawn = seed;
    for (std::size_t at = 1; at < refs.size(); ++at) {
      drawn = stable_hash("", drawn);
      std::swap(refs[at], refs[(drawn >> 32U) % (at + 1)]);
    }
    return refs;
  };
  const auto prepare = [whole](WorkBudget& budget) { return whole.advance(budget); };
  // A seed is used only once, so the list is not cached, where it would evict useful ones.
  return {.source = {shuffled, {}, {}, {}, prepare},
          .cached = std::make_shared<SortedList>(),
          .name = whole.name + " shuffled " + std::to_string(seed) + " ",
          .is_sequence = true};
}

void describe_film_filter(const LibraryItems& items, const OpenList& view, FilmContext& context) {
  FacetTally genres;
  FacetTally collections;
  FacetTally age_ratings;
  std::map<std::uint32_t, std::uint32_t> years;
  FilmCredits buffer;
  for (const auto ref : view.members()) {
    const auto names = genres_in(items.store().text(genre_tag_of(items, ref)));
    for (const auto name : std::set(names.begin(), names.end())) {
      genres.add(name);
    }
    const auto& credits = film_credits_of(items, ref, buffer);
    collections.add(credits.collection);
    age_ratings.add(credits.age_rating);
    ++years[year_of_ref(items, ref)];
  }
  for (const auto& [year, count] : years) {
    if (year != 0 && context.years.size() < film_facets_max) {
      context.years.push_back({std::to_string(year), count});
    }
  }
  context.age_ratings = age_ratings.sorted();
  context.has_filter = true;
  context.genres = genres.sorted();
  context.collections = collections.sorted();
}

}  // namespace hearth::home
