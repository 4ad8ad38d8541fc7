#pragma once

#include "messages/base/result.hpp"

#include <cstdint>
#include <string>

namespace hearth::cli {

/// Reads a duration such as "30s", "90m", "1h30m" or "7 days" as 1 to 2^32 - 1 seconds.
/// Error: `value_invalid`, whose detail names `flag`.
[[nodiscard]] Result<std::uint64_t> duration_seconds(const std::string& flag,
                                                     const std::string& text);

}  // namespace hearth::cli
