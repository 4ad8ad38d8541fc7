#pragma once

#include <cstddef>

namespace hearth::home {

/// How many imported items with one lookup key are matched. Each file is compared with all of them,
/// and an import could supply any number. The limit exceeds the size of one part of an import.
inline constexpr std::size_t alike_imports_max = 256;

}  // namespace hearth::home
