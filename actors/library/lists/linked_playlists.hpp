#pragma once

#include "actors/library/lists/library_items.hpp"

#include <string>
#include <vector>

namespace hearth::home {

/// Whether a change of `playlist` could alter what links to `linked` give: it is one of them, or
/// their rules lead to it or could take it by its name or by `new_name`. `playlist` is zero for a
/// new one. `whole` has the whole library.
[[nodiscard]] bool feeds_links(const LibraryItems& whole, const std::vector<ItemId>& linked,
                               const ItemId& playlist, const std::string& new_name);

}  // namespace hearth::home
