#include "nodes/common/support/typed_duration.hpp"

#include "messages/base/outside_text.hpp"
#include "nodes/common/support/quantity.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <limits>
#include <optional>

namespace hearth::cli {

namespace {

/// Reads one number with its unit.
std::optional<std::uint64_t> seconds_in(const std::string& typed) {
  constexpr std::uint64_t number_max = std::numeric_limits<std::uint32_t>::max() / 60;
  if (const auto minutes = parse_minutes(typed)) {
    return std::min(*minutes, number_max) * 60;
  }
  if (typed.ends_with('s')) {
    if (const auto seconds = parse_minutes(typed.substr(0, typed.size() - 1) + 'm')) {
      return std::min(*seconds, number_max);
    }
  }
  return std::nullopt;
}

}  // namespace

Result<std::uint64_t> duration_seconds(const std::string& flag, const std::string& text) {
  const auto typed = normalize_typed(text);
  std::optional<std::uint64_t> total = 0;
  for (std::size_t at = 0; total && at < typed.size();) {
    const auto end = typed.find_first_of("0123456789", typed.find_first_not_of("0123456789.", at));
    const auto part = seconds_in(normalize_typed(typed.substr(at, end - at)));
    total = part ? std::optional(*total + *part) : std::nullopt;
    at = end;
  }
  if (total && *total > 0) {
    return std::min<std::uint64_t>(*total, std::numeric_limits<std::uint32_t>::max());
  }
  return Error{ErrorCode::value_invalid,
               fmt::format("{} \"{}\" is not a valid duration: write it like 90m, 1h30m or 3d. "
                           "The units are s, m (minutes), h, d and w, so a month is 30d and a year "
                           "365d. A value with a space needs quotes: \"2 weeks\"",
                           flag, typed)};
}

}  // namespace hearth::cli
