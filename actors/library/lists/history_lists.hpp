#pragma once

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
/// Whether `entry` tells that a queue was started. If a later queue had overruled that one, it has
/// overwritten nothing, and is stored as a `start` without marks.
[[nodiscard]] bool starts_queue(const HistoryEntry& entry);
/// Whether `entry` was made before the history was cleared, and has arrived afterwards. It is not
/// listed, but is kept, because an undo may follow it from the same outbox.
[[nodiscard]] bool is_cleared(const LibraryItems& items, const HistoryEntry& entry);
/// Returns a history entry as the caller may see it: the ids of an inaccessible source list or file
/// are zeroed. Returns nothing if its item is inaccessible, or on a TV that did not make `entry`.
[[nodiscard]] std::optional<HistoryStep> shown_step(const LibraryItems& items,
                                                    const HistoryEntry& entry);

/// Returns a page of the caller's history, newest first. Errors: `value_invalid`, `cursor_invalid`.
[[nodiscard]] Result<ItemsPage> history_page(const LibraryItems& items, const BrowseItems& query);

/// Opens the start screen's list of things to continue. Unless `only_music`, unfinished videos and
/// audiobooks and their next episodes or files come first. Then come the albums and playlists that
/// were played, an unfinished queue and unfinished songs. Both parts are ordered by latest use.
[[nodiscard]] OpenList open_continue_list(const LibraryItems& items, bool only_music);

}  // namespace hearth::home
