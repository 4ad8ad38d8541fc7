#pragma once
// The lists that follow from the caller's marks. They may be as long as the library, so they are
// kept, and a play moves only its song and its album.

#include "actors/library/lists/library_lists.hpp"
#include "messages/home/views.hpp"

#include <functional>
#include <string_view>

namespace hearth::home {

/// Whether `marked_source` defines the view.
[[nodiscard]] bool is_marked_view(View view);
[[nodiscard]] ListSource marked_source(const LibraryItems& items, View view, Missing missing);

/// A kept list of the caller's that is no view. Whether a file is in it, and where, may depend only
/// on that file and its own marks.
[[nodiscard]] OpenList kept_list(const LibraryItems& items, std::string_view name,
                                 ListSource source);
/// The episodes that the caller has watched.
[[nodiscard]] OpenList watched_episodes(const LibraryItems& items);
/// A short list that `derive` makes anew from a kept one after each change.
[[nodiscard]] ListSource derived_source(const OpenList& basis,
                                        std::function<Refs(const Refs&)> derive);

/// Adds the plays of the album's tracks to `sum`.
void add_plays_of_tracks(const LibraryItems& items, Slot album, PersonalMarks& sum);

}  // namespace hearth::home
