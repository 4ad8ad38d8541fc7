#pragma once

#include "actors/library/lists/library_items.hpp"
#include "messages/home/selection.hpp"

namespace hearth::home {

/// Returns which kind of group `ref` is, such as album or series, or `folder` if it is no group.
[[nodiscard]] Collection collection_of(const LibraryItems& items, Ref ref);
[[nodiscard]] std::optional<ItemType> item_type_of(const LibraryItems& items, Ref ref);
/// Returns the cast and crew of a video or series. The result may refer to `buffer`.
[[nodiscard]] const FilmCredits& film_credits_of(const LibraryItems& items, Ref ref,
                                                 FilmCredits& buffer);
/// Returns the caller's marks (favourite, rating, plays) for `ref`. An album adds its songs' plays.
/// The play count of a series or season is 1 if all its episodes are watched, else 0.
[[nodiscard]] PersonalMarks summed_marks(const LibraryItems& items, Ref ref);
/// Removes from `refs` the items that fail `choice.filter` or a condition of `choice.selection`.
void keep_wanted(const LibraryItems& items, const ListChoice& choice, Refs& refs);

[[nodiscard]] bool takes_film_filter(Ref container);
/// Whether `filter` tests watched state, genre, collection or person, and not just names.
[[nodiscard]] bool is_about_films(const FilmFilter& filter);

/// The members of `whole` that pass `choice.filter`, in the same order.
[[nodiscard]] OpenList filtered_list(const LibraryItems& items, const OpenList& whole,
                                     const ListChoice& choice);
[[nodiscard]] OpenList shuffled_list(const OpenList& whole, std::uint32_t seed);

/// Fills `context` with the genres, collections, years and age ratings to filter `view` by.
void describe_film_filter(const LibraryItems& items, const OpenList& view, FilmContext& context);

}  // namespace hearth::home
