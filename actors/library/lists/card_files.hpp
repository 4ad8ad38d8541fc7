#pragma once
// The lists of a view that does not know cards: see `LibraryView::knows_cards`.

#include "actors/library/lists/library_lists.hpp"

#include <optional>

namespace hearth::home {

/// The sorted members of `list`, with the files that its cards stand for. Nothing: the list needs
/// no change.
[[nodiscard]] std::optional<Refs> files_of_cards(const LibraryItems& items, Ref container,
                                                 const OpenList& list);

}  // namespace hearth::home
