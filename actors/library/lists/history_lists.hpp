#pragma once
// What a caller is shown of their history, and the list of their start screen.

#include "actors/library/lists/library_lists.hpp"
#include "messages/home/list_messages.hpp"
#include "messages/home/personal_events.hpp"

#include <optional>

namespace hearth::home {

[[nodiscard]] bool is_any_playlist(const LibraryItems& items, Ref ref);
/// A playlist, or an album that is no book.
[[nodiscard]] bool is_list_of_music(const LibraryItems& items, Ref ref);

/// False on a TV, unless the entry was made there.
[[nodiscard]] bool is_for_device(const LibraryItems& items, const HistoryEntry& entry);
/// Nothing if the entry is not for the caller's device, or the caller does not see its item. A list
/// or a place that they do not see is left out.
[[nodiscard]] std::optional<HistoryStep> shown_step(const LibraryItems& items,
                                                    const HistoryEntry& entry);

/// Answers `ListOptions::lists_history`. Errors: `value_invalid` and `cursor_invalid`.
[[nodiscard]] Result<ItemsPage> history_page(const LibraryItems& items, const BrowseItems& query);

/// The unfinished works come first: begun films and books, and the next episode or file of each
/// series and book. Music follows: the albums and playlists from which queues were started, a begun
/// queue, and long tracks with a place. Both parts are in the order of last use.
[[nodiscard]] OpenList open_continue_list(const LibraryItems& items, bool only_music);

}  // namespace hearth::home
