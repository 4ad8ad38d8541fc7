#pragma once

#include "actors/library/lists/library_lists.hpp"

namespace hearth::home {

/// The items below `choice.container` that `choice.selection` picks, in its order. It is made from
/// the library's sorted lists, so only an order that none of them can have is sorted anew.
[[nodiscard]] OpenList open_selected_list(const LibraryItems& items, const ListChoice& choice);

}  // namespace hearth::home
