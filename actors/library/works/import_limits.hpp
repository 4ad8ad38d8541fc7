#pragma once

#include <cstddef>

namespace hearth::home {

/// At most this many imported items with the same lookup key are matched to files, as a file with
/// that key is compared with each. One request, of up to `imported_items_max` items, stays below.
inline constexpr std::size_t alike_imports_max = 256;

}  // namespace hearth::home
