#pragma once
// The caller's playback history, and the list of items to continue on their start screen.

#include "actors/library/lists/library_lists.hpp"
#include "messages/home/list_messages.hpp"
#include "messages/home/personal_events.hpp"

#include <optional>

namespace hearth::home {

[[nodiscard]] bool is_any_playlist(const LibraryItems& items, Ref ref);
/// Whether `ref` is a playlist, or an album that is not an audiobook.
[[nodiscard]] bool is_list_of_music(const LibraryItems& items, Ref ref);

/// Whether the caller's device may show `entry`. A TV shows only the entries that it made itself.
[[nodiscard]] bool is_for_device(const LibraryItems& items, const HistoryEntry& entry);
/// Returns nothing if the entry is not for the caller's device, or the caller does not see its
/// item. A list or a file that the caller does not see is cleared in the result.
[[nodiscard]] std::optional<HistoryStep> shown_step(const LibraryItems& items,
                                                    const HistoryEntry& entry);

/// Answers `ListOptions::lists_history`. Errors: `value_invalid` and `cursor_invalid`.
[[nodiscard]] Result<ItemsPage> history_page(const LibraryItems& items, const BrowseItems& query);

/// The unfinished works come first: begun films and books, and the next episode or file of each
/// series and book. Music follows: the albums and playlists from which queues were started, a begun
/// queue, and long tracks with a resume position. Both parts are in the order of last use.
[[nodiscard]] OpenList open_continue_list(const LibraryItems& items, bool only_music);

}  // namespace hearth::home
