#pragma once

#include "messages/base/ids.hpp"

#include <cstdint>
#include <string>
#include <string_view>

namespace hearth::home {

/// Drops a trailing slash, so that the library and the scanner name a media folder alike.
[[nodiscard]] std::string media_folder_named(std::string folder);

/// Hashes a path into the id that a new item there usually gets. A moved item keeps its old id.
[[nodiscard]] ItemId item_id_of(std::string_view folder, std::string_view path);
[[nodiscard]] ItemVersion item_version_of(const ItemId& id, std::uint64_t size,
                                          std::int64_t mtime_ns, std::uint64_t inode);

}  // namespace hearth::home
