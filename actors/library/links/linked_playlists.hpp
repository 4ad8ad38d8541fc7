#pragma once

#include "actors/library/lists/library_items.hpp"

#include <string>
#include <vector>

namespace hearth::home {

/// Whether changing `playlist` could alter what the share links to the items `linked` serve: it is
/// one of these, or their smart rules refer to it, even indirectly, or could match its name or
/// `new_name`. `playlist` is zero for a new playlist. `whole` is the whole library.
[[nodiscard]] bool feeds_links(const LibraryItems& whole, const std::vector<ItemId>& linked,
                               const ItemId& playlist, const std::string& new_name);

}  // namespace hearth::home
