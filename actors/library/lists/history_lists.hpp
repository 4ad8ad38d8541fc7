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
/// Returns `entry` for the caller, with the id of an inaccessible list or file zeroed. Returns
/// nothing if its item is inaccessible, or if the caller is a TV that did not make `entry`.
[[nodiscard]] std::optional<HistoryStep> shown_step(const LibraryItems& items,
                                                    const HistoryEntry& entry);

/// Returns a page of the caller's history, newest first. Errors: `value_invalid`, `cursor_invalid`.
[[nodiscard]] Result<ItemsPage> history_page(const LibraryItems& items, const BrowseItems& query);

/// Opens the start screen's list. Unless `only_music`, begun videos and books come first, with the
/// next episode or file of each series and book. Then come the albums and playlists that started a
/// queue, a begun queue, and songs with a resume position. Each part has the last used item first.
[[nodiscard]] OpenList open_continue_list(const LibraryItems& items, bool only_music);

}  // namespace hearth::home
