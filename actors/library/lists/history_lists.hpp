#pragma once
// What a caller is shown of their history, and the list that it orders.

#include "actors/library/lists/library_lists.hpp"
#include "messages/home/list_messages.hpp"
#include "messages/home/personal_events.hpp"

#include <optional>

namespace hearth::home {

/// Nothing if the caller does not see its item. A list or a place that they do not see is left out.
[[nodiscard]] std::optional<HistoryStep> shown_step(const LibraryItems& items, HistoryStep step);

/// Answers `ListOptions::lists_history`. Errors: `value_invalid` and `cursor_invalid`.
[[nodiscard]] Result<ItemsPage> history_page(const LibraryItems& items, const BrowseItems& query);

/// See `ListOptions::continues`.
[[nodiscard]] OpenList open_continue_list(const LibraryItems& items);

}  // namespace hearth::home
