#pragma once
// The lists that are derived from the caller's marks. They may be as long as the library, so they
// are cached and updated incrementally: a play moves only its song and its album.

#include "actors/library/lists/library_lists.hpp"
#include "messages/home/views.hpp"

#include <functional>
#include <string_view>

namespace hearth::home {

/// Whether `view` is one of the lists that `marked_source` provides.
[[nodiscard]] bool is_marked_view(View view);
[[nodiscard]] ListSource marked_source(const LibraryItems& items, View view, Missing missing);

/// Opens an incrementally updated list of the caller's that is not a `View`. A file's membership
/// and sort key may depend only on that file and its own marks.
[[nodiscard]] OpenList kept_list(const LibraryItems& items, std::string_view name,
                                 ListSource source);
[[nodiscard]] OpenList watched_episodes(const LibraryItems& items);
/// A short list that `derive` recomputes from the sorted members of `basis` after each change.
[[nodiscard]] ListSource derived_source(const OpenList& basis,
                                        std::function<Refs(const Refs&)> derive);

void add_plays_of_tracks(const LibraryItems& items, Slot album, PersonalMarks& sum);

}  // namespace hearth::home
