#pragma once

#include "messages/base/ids.hpp"

#include <cstdint>
#include <string>
#include <string_view>

namespace hearth::home {

/// A media folder as machine and scanner name it: without a slash at the end.
[[nodiscard]] std::string media_folder_named(std::string folder);

/// The id of a new item at this place, unless it is taken. An item keeps its id when it moves.
[[nodiscard]] ItemId item_id_of(std::string_view folder, std::string_view path);
[[nodiscard]] ItemVersion item_version_of(const ItemId& id, std::uint64_t size,
                                          std::int64_t mtime_ns, std::uint64_t inode);

}  // namespace hearth::home
