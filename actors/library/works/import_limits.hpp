#pragma once

#include <cstddef>

namespace hearth::home {

/// Caps the imported items with one lookup key that are matched to files, since each is compared
/// with every file of that key. It exceeds `imported_items_max`, so one request never reaches it.
inline constexpr std::size_t alike_imports_max = 256;

}  // namespace hearth::home
