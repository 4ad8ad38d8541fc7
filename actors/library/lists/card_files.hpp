#pragma once
// Lists for gateways of earlier releases, which need each file of a film as a separate item.

#include "actors/library/lists/library_lists.hpp"

#include <optional>

namespace hearth::home {

/// Returns the sorted members of `list` with each film's card expanded into its files, or nothing
/// if the list needs no change.
[[nodiscard]] std::optional<Refs> files_of_cards(const LibraryItems& items, Ref container,
                                                 const OpenList& list);

}  // namespace hearth::home
