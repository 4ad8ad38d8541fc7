#pragma once

#include "actors/library/lists/library_lists.hpp"

namespace hearth::home {

/// Opens the items below `choice.container` that `choice.selection` picks, in its order. It reuses
/// the library's sorted lists, and sorts anew only for an order that they cannot provide.
[[nodiscard]] OpenList open_selected_list(const LibraryItems& items, const ListChoice& choice);

}  // namespace hearth::home
