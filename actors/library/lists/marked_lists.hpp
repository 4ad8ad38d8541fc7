#pragma once
// The lists derived from a user's marks (favourites, ratings, plays, resume positions). They may be
// as long as the library, so they are cached, and a play re-sorts only that song and its album.

#include "actors/library/lists/library_lists.hpp"
#include "messages/home/views.hpp"

#include <functional>
#include <string_view>

namespace hearth::home {

[[nodiscard]] bool is_marked_view(View view);
[[nodiscard]] ListSource marked_source(const LibraryItems& items, View view, Missing missing);

/// Opens an internal list, cached per account under `name` and updated incrementally. A file's
/// membership and sort key may depend only on the file and the caller's marks on it, such as plays.
[[nodiscard]] OpenList kept_list(const LibraryItems& items, std::string_view name,
                                 ListSource source);
[[nodiscard]] OpenList watched_episodes(const LibraryItems& items);
/// Defines a list that `derive` computes from the sorted list `basis`, in full after each change.
[[nodiscard]] ListSource derived_source(const OpenList& basis,
                                        std::function<Refs(const Refs&)> derive);

void add_plays_of_tracks(const LibraryItems& items, Slot album, PersonalMarks& sum);

}  // namespace hearth::home
