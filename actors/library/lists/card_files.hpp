#pragma once

#include "actors/library/lists/library_lists.hpp"

#include <optional>

namespace hearth::home {

/// Returns `list` for an older gateway: lists of films or episodes gain all versions and parts as
/// separate items, and the resume list names the part being watched. Nothing if there is no change.
[[nodiscard]] std::optional<Refs> files_of_cards(const LibraryItems& items, Ref container,
                                                 const OpenList& list);

}  // namespace hearth::home
