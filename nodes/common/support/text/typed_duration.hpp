#pragma once

#include "messages/base/result.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace hearth::cli {

/// Reads a sum of numbers with units, such as "0s", "90m", "1.5h", "1h30m" or "7 days". Fractions
/// are rounded down to minutes, and the sum saturates at 2^32 - 1 seconds. "6M" is refused, because
/// it may mean months.
[[nodiscard]] std::optional<std::chrono::seconds> parse_duration(std::string_view text);

/// Like `parse_duration`, for a flag or a setting that must not be zero.
/// Error: `value_invalid`, whose detail names `flag`.
[[nodiscard]] Result<std::uint64_t> duration_seconds(const std::string& flag,
                                                     const std::string& text);

}  // namespace hearth::cli
