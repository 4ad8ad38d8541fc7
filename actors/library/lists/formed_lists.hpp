#pragma once

#include "actors/library/lists/library_items.hpp"

namespace hearth::home {

/// Opens the list of `choice` with the members that its `form` asks for.
[[nodiscard]] OpenList open_formed_list(const LibraryItems& items, ListChoice choice);

}  // namespace hearth::home
