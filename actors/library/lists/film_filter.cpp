#include "actors/library/lists/film_filter.hpp"

#include "actors/library/entries/film_files.hpp"
#include "actors/library/entries/list_key.hpp"
#include "actors/library/entries/music_tags.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/lists/music_lists.hpp"
#include "actors/library/lists/series_progress.hpp"
#include "actors/library/names/packed_credits.hpp"
#include "actors/library/names/stable_hash.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/limits.hpp"
#include "messages/home/views.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>

namespace hearth::home {

namespace {

/// The folder of the series that `ref` is or belongs to. Null for a film.
const StoredSeries* series_folder_for(const LibraryItems& items, Ref ref) {
  const auto& file =
      items.store().at(ref.is_group() ? items.groups().at(ref.slot()).picture : ref.slot());
  return film_facts(file).role == VideoRole::episode
             ? series_of(items.store(), items.view().scope(), file).folder
             : nullptr;
}

/// An episode has the genres of its series, unless it states its own.
std::vector<std::string_view> film_genres_of(const LibraryItems& items, Ref ref) {
  auto genre = ref.is_group() ? TextId::empty : items.store().at(ref.slot()).genre;
  if (const auto* series = genre == TextId::empty ? series_folder_for(items, ref) : nullptr) {
    genre = series->genre;
  }
  return genres_in(items.store().text(genre));
}

/// Those of a series are unpacked into `buffer`.
const FilmCredits& film_credits_of(const LibraryItems& items, Ref ref, FilmCredits& buffer) {
  if (ref.is_entry()) {
    return film_facts(items.store().at(ref.slot())).credits;
  }
  const auto* series = series_folder_for(items, ref);
  buffer = series == nullptr ? FilmCredits{} : unpack_credits(items.store().text(series->credits));
  return buffer;
}

bool has_wanted_credits(const LibraryItems& items, Ref ref, const FilmFilter& wanted) {
  if (wanted.collection.empty() && wanted.person == 0) {
    return true;
  }
  FilmCredits buffer;
  const auto& credits = film_credits_of(items, ref, buffer);
  const auto is_person = [&wanted](std::string_view name) {
    return stable_hash(name) == wanted.person;
  };
  return (wanted.collection.empty() || caseless(credits.collection) == wanted.collection) &&
         (wanted.person == 0 || std::ranges::any_of(credits.cast, is_person, &CastMember::name) ||
          std::ranges::any_of(split_tag(credits.directors, {";"}), is_person));
}

bool has_wanted_name(const LibraryItems& items, Ref ref, const FilmFilter& wanted) {
  if (wanted.name_start.empty() && wanted.name_from.empty() && wanted.name_below.empty()) {
    return true;
  }
  const auto name = fold_letters(items.is_media(ref) ? sort_title_of(items.store(), ref.slot())
                                                     : sort_name_of(items.item(ref)));
  return name.starts_with(wanted.name_start) && name >= wanted.name_from &&
         (wanted.name_below.empty() || name < wanted.name_below);
}

/// A series is unwatched while any of its episodes is.
bool is_unwatched_film(const LibraryItems& items, Ref ref) {
  if (ref.is_entry()) {
    return items.marks(ref).play_count == 0;
  }
  const auto progress = progress_in(items, ref.slot());
  return progress.watched_count < progress.episode_count;
}

/// The names in `wanted` are caseless or folded.
bool passes_film_filter(const LibraryItems& items, Ref ref, const FilmFilter& wanted) {
  const auto is_wanted = [&wanted](std::string_view name) {
    return caseless(name) == wanted.genre;
  };
  return (wanted.genre.empty() || std::ranges::any_of(film_genres_of(items, ref), is_wanted)) &&
         has_wanted_credits(items, ref, wanted) && has_wanted_name(items, ref, wanted) &&
         (!wanted.is_unwatched || is_unwatched_film(items, ref));
}

/// FacetTally counts names without regard to their case.
class FacetTally {
 public:
  void add(std::string_view name) {
    if (name.empty() || name.size() > limits::name_bytes_max) {
      return;
    }
    auto& facet = facets_[caseless(name)];
    // The spelling must not depend on the order of slots.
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

bool takes_film_filter(Ref container) {
  const auto view = static_cast<View>(container.slot());
  return container.table() == Ref::Table::views &&
         (view == View::films || view == View::series || view == View::episodes);
}

bool is_about_films(const FilmFilter& filter) {
  return filter.is_unwatched || !filter.genre.empty() || !filter.collection.empty() ||
         filter.person != 0;
}

OpenList open_filtered_list(const LibraryItems& items, const ListChoice& choice) {
  auto unfiltered = choice;
  unfiltered.filter = {};
  const auto whole = open_list(items, unfiltered);
  const FilmFilter wanted{choice.filter.is_unwatched,
                          caseless(choice.filter.genre),
                          caseless(choice.filter.collection),
                          choice.filter.person,
                          fold_letters(choice.filter.name_start),
                          fold_letters(choice.filter.name_from),
                          fold_letters(choice.filter.name_below)};
  auto list = whole;
  list.source.contains = {};
  list.source.prepare = [whole](WorkBudget& budget) { return whole.advance(budget); };
  list.source.candidates = [&items, whole, wanted] {
    auto refs = whole.members();
    std::erase_if(refs, [&](Ref ref) { return !passes_film_filter(items, ref, wanted); });
    return refs;
  };
  // A change of the caller's marks drops the lists whose names begin with the account.
  list.name = wanted.is_unwatched ? to_text(items.view().account()) + " unwatched " : "";
  for (const auto& part :
       {whole.name, wanted.genre, wanted.collection, std::to_string(wanted.person),
        wanted.name_start, wanted.name_from, wanted.name_below}) {
    list.name.append(part).append(1, '\0');
  }
  list.cached = items.index().lists().containers.get(list.name);
  return list;
}

OpenList open_shuffled_list(const LibraryItems& items, const ListChoice& choice) {
  auto ordered = choice;
  ordered.shuffles = false;
  const auto whole = open_list(items, ordered);
  const auto shuffled = [whole, seed = choice.seed] {
    auto refs = whole.sorted();
    std::uint64_t drawn = seed;
    for (std::size_t at = 1; at < refs.size(); ++at) {
      drawn = stable_hash("", drawn);
      std::swap(refs[at], refs[(drawn >> 32U) % (at + 1)]);
    }
    return refs;
  };
  const auto prepare = [whole](WorkBudget& budget) { return whole.advance(budget); };
  // A seed is used once, so this list would only push others out of the cache.
  return {.source = {shuffled, {}, {}, {}, prepare},
          .cached = std::make_shared<SortedList>(),
          .name = whole.name + " shuffled " + std::to_string(choice.seed) + " ",
          .is_sequence = true};
}

void describe_film_filter(const LibraryItems& items, Ref view, FilmContext& context) {
  FacetTally genres;
  FacetTally collections;
  FacetTally age_ratings;
  std::map<std::uint32_t, std::uint32_t> years;
  FilmCredits buffer;
  const auto list = open_list(items, {view});
  for (const auto ref : list.members()) {
    const auto names = film_genres_of(items, ref);
    for (const auto name : std::set(names.begin(), names.end())) {
      genres.add(name);
    }
    const auto& credits = film_credits_of(items, ref, buffer);
    collections.add(credits.collection);
    age_ratings.add(credits.age_rating);
    ++years[ref.is_group() ? items.groups().at(ref.slot()).year
                           : items.store().at(ref.slot()).year];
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
