#pragma once
// Lists that are made from another list, by a filter or by shuffling.

#include "actors/library/lists/library_lists.hpp"
#include "messages/home/selection.hpp"

namespace hearth::home {

/// `folder` for all that is no group.
[[nodiscard]] Collection collection_of(const LibraryItems& items, Ref ref);
[[nodiscard]] std::optional<ItemType> item_type_of(const LibraryItems& items, Ref ref);
/// Those of a series are unpacked into `buffer`.
[[nodiscard]] const FilmCredits& film_credits_of(const LibraryItems& items, Ref ref,
                                                 FilmCredits& buffer);
/// An album has the plays of its songs. A series or a season has one once all its episodes have.
[[nodiscard]] PersonalMarks summed_marks(const LibraryItems& items, Ref ref);
/// Removes what fails `choice.filter` or a condition of `choice.selection`.
void keep_wanted(const LibraryItems& items, const ListChoice& choice, Refs& refs);

[[nodiscard]] bool takes_film_filter(Ref container);
/// Whether it asks for more than names, which any list has.
[[nodiscard]] bool is_about_films(const FilmFilter& filter);

/// The members of the chosen list that pass `choice.filter`, in the same order.
[[nodiscard]] OpenList open_filtered_list(const LibraryItems& items, const ListChoice& choice);
/// Its members in an order that `choice.seed` decides.
[[nodiscard]] OpenList open_shuffled_list(const LibraryItems& items, const ListChoice& choice);

/// Lists the genres, collections, years and age ratings in `view`. Precondition: it takes a filter.
void describe_film_filter(const LibraryItems& items, Ref view, FilmContext& context);

}  // namespace hearth::home
