#include "actors/library/works/film_work.hpp"

#include "actors/library/entries/item_trace.hpp"
#include "actors/library/names/text_folding.hpp"

#include <algorithm>

namespace hearth::home {

Work work_of(const FilmFacts& facts, const SeenSeries& series) {
  if (facts.role != VideoRole::episode || facts.keys.film == 0) {
    return {facts.role == VideoRole::film ? facts.keys.film : 0};
  }
  const auto season = stable_hash(stable_hash(facts.keys.film, series.year), facts.season);
  return {stable_hash(caseless(series.title), season) | 1U, facts.episode,
          std::max(facts.episode, facts.last_episode)};
}

Work work_of(const CatalogueStore& store, const LibraryScope& scope, const StoredEntry& entry) {
  const auto& facts = film_facts(entry);
  return work_of(facts,
                 facts.role == VideoRole::episode ? series_of(store, scope, entry) : SeenSeries{});
}

}  // namespace hearth::home
