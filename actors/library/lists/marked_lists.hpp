#pragma once
// The lists that follow from the caller's marks (favourites, ratings, plays, positions). They may
// be as long as the library, so they are cached, and a play moves only its song and its album.

#include "actors/library/lists/library_lists.hpp"
#include "messages/home/views.hpp"

#include <functional>
#include <string_view>

namespace hearth::home {

[[nodiscard]] bool is_marked_view(View view);
[[nodiscard]] ListSource marked_source(const LibraryItems& items, View view, Missing missing);

/// Opens a cached, incrementally updated list of the caller's that is not a `View`. A file's
/// membership and sort key may depend only on the file and the caller's marks on it, such as plays.
[[nodiscard]] OpenList kept_list(const LibraryItems& items, std::string_view name,
                                 ListSource source);
[[nodiscard]] OpenList watched_episodes(const LibraryItems& items);
/// A short list that `derive` recomputes from the sorted members of `basis` after each change.
[[nodiscard]] ListSource derived_source(const OpenList& basis,
                                        std::function<Refs(const Refs&)> derive);

void add_plays_of_tracks(const LibraryItems& items, Slot album, PersonalMarks& sum);

}  // namespace hearth::home
