#pragma once

#include <cstddef>

namespace hearth::home {

/// Each file is compared with all that share a key with it, and an import can make any number
/// alike. This is more than one part of an import holds.
inline constexpr std::size_t alike_imports_max = 256;

}  // namespace hearth::home
