#pragma once
// Lists that are made from another list, by a filter or by shuffling.

#include "actors/library/lists/library_items.hpp"
#include "messages/home/selection.hpp"

namespace hearth::home {

/// Returns `Collection::folder` for any `ref` that is not a group.
[[nodiscard]] Collection collection_of(const LibraryItems& items, Ref ref);
[[nodiscard]] std::optional<ItemType> item_type_of(const LibraryItems& items, Ref ref);
/// The credits of a series are unpacked into `buffer`, to which the result then refers.
[[nodiscard]] const FilmCredits& film_credits_of(const LibraryItems& items, Ref ref,
                                                 FilmCredits& buffer);
/// An album gets its songs' plays. A series or season gets one play if all episodes are watched.
[[nodiscard]] PersonalMarks summed_marks(const LibraryItems& items, Ref ref);
/// Removes from `refs` the items that fail `choice.filter` or a condition of `choice.selection`.
void keep_wanted(const LibraryItems& items, const ListChoice& choice, Refs& refs);

[[nodiscard]] bool takes_film_filter(Ref container);
/// Whether `filter` has a condition that applies only to films, and not just bounds on names.
[[nodiscard]] bool is_about_films(const FilmFilter& filter);

/// The members of `whole` that pass `choice.filter`, in the same order.
[[nodiscard]] OpenList filtered_list(const LibraryItems& items, const OpenList& whole,
                                     const ListChoice& choice);
/// The members of `whole`, in an order that `seed` decides.
[[nodiscard]] OpenList shuffled_list(const OpenList& whole, std::uint32_t seed);

/// Lists the genres, collections, years and age ratings in a view that accepts a film filter.
void describe_film_filter(const LibraryItems& items, const OpenList& view, FilmContext& context);

}  // namespace hearth::home
