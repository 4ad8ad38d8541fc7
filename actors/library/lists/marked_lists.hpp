#pragma once
// A mark is what an account has stored about an item: a favourite flag, a rating, plays or a
// position. A marked list, such as the history, selects and sorts items by the caller's marks.
//
// A marked list may be as long as the library, so its order is cached for each account. After a
// change of marks, `ScopeIndex::touch_marks` re-sorts only the marked item and its group. So an
// item's membership and sort key may depend only on the item and the caller's marks on it, and for
// an album also on the marks on its tracks. Any other change that affects these lists, such as
// "Clear history", must drop them with `CatalogueIndex::forget_personal`.
//
// Every source and list that is returned here refers to `items`, and must not outlive `items`.

#include "actors/library/lists/library_lists.hpp"
#include "messages/home/views.hpp"

#include <functional>
#include <string_view>

namespace hearth::home {

[[nodiscard]] bool is_marked_view(View view);
/// Defines the marked list `view`. `missing` says whether the list also holds deleted items.
[[nodiscard]] ListSource marked_source(const LibraryItems& items, View view, Missing missing);

/// Opens a list of files that is no view itself, but from which views are computed. The list is
/// cached for the caller's account under `name`, so `source` must obey the rule for marked lists.
[[nodiscard]] OpenList kept_list(const LibraryItems& items, std::string_view name,
                                 ListSource source);
/// Opens the list of the episodes that the caller has played, the most played first.
[[nodiscard]] OpenList watched_episodes(const LibraryItems& items);
/// Defines a list that `derive` computes from the sorted list `basis`, in full after each change.
[[nodiscard]] ListSource derived_source(const OpenList& basis,
                                        std::function<Refs(const Refs&)> derive);

/// Adds the caller's plays of the album's tracks to `sum`, and gives `sum` the time of the latest
/// play. That time is zero if the history has been cleared since.
void add_plays_of_tracks(const LibraryItems& items, Slot album, PersonalMarks& sum);

}  // namespace hearth::home
