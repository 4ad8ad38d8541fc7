#pragma once
// Narrows the lists of films, series and episodes to unwatched ones, a genre or a collection.

#include "actors/library/lists/library_lists.hpp"

namespace hearth::home {

[[nodiscard]] bool takes_film_filter(Ref container);

/// The members of the chosen list that pass `choice.filter`, in the same order.
[[nodiscard]] OpenList open_filtered_list(const LibraryItems& items, const ListChoice& choice);

/// Lists the genres and collections in `view`. Precondition: it takes a filter.
void describe_film_filter(const LibraryItems& items, Ref view, FilmContext& context);

}  // namespace hearth::home
