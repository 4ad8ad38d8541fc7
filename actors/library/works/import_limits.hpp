#pragma once

#include <cstddef>

namespace hearth::home {

/// At most this many imported items with the same lookup key are matched to files, because a file
/// with that key is compared with each of them. It exceeds `imported_items_max`, one change's size.
inline constexpr std::size_t alike_imports_max = 256;

}  // namespace hearth::home
