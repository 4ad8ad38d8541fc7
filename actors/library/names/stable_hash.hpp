#pragma once

#include <cstdint>
#include <string_view>

namespace hearth::home {

/// FNV-1a of the bytes of `seed`, then of `text`. The results are stored, so it must not change.
[[nodiscard]] std::uint64_t stable_hash(std::string_view text, std::uint64_t seed = 0);
[[nodiscard]] std::uint64_t stable_hash(std::uint64_t first, std::int64_t second);

}  // namespace hearth::home
