#pragma once
// What an account has used and may use, for people and programs, and how people say how much.

#include "messages/base/result.hpp"
#include "messages/directory/usage_messages.hpp"

#include <cstdint>
#include <string>
#include <string_view>

namespace hearth::cli {

/// "2027-01".
[[nodiscard]] std::string month_text(directory::UsageMonth month);
/// "12.3 GB"; units are powers of 1000.
[[nodiscard]] std::string bytes_text(std::uint64_t bytes);
/// Reads a quota: an amount as `parse_bytes` takes it. Errors: `value_invalid`, also for 0,
/// which is kept for no limit and means the opposite to people.
[[nodiscard]] Result<std::uint64_t> read_quota(std::string_view text);

/// Two lines: of this month, and of what is allowed.
[[nodiscard]] std::string usage_text(const directory::UsageShown& shown);
[[nodiscard]] std::string usage_json(const directory::UsageShown& shown);

}  // namespace hearth::cli
