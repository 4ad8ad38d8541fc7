#pragma once

#include "actors/library/lists/library_lists.hpp"

#include <optional>

namespace hearth::home {

/// Adapts `list` for a gateway of an earlier release, which expects one item per file, not per
/// film. Film and episode lists gain every version and part, and the resume list names the part
/// being watched. Returns nothing if `list` needs no change.
[[nodiscard]] std::optional<Refs> files_of_cards(const LibraryItems& items, Ref container,
                                                 const OpenList& list);

}  // namespace hearth::home
