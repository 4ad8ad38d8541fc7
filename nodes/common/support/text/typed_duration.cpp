#include "nodes/common/support/text/typed_duration.hpp"

#include "messages/base/outside_text.hpp"
#include "nodes/common/support/text/quantity.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <limits>

namespace hearth::cli {

namespace {

constexpr std::uint64_t duration_seconds_max = std::numeric_limits<std::uint32_t>::max();

/// Reads one number with its unit.
std::optional<std::uint64_t> seconds_in(const std::string& term) {
  if (const auto seconds = parse_quantity(term, {{"s", 1}})) {
    return std::min(*seconds, duration_seconds_max);
  }
  const UnitFactors words{
      {"min", 1}, {"minute", 1}, {"hour", 60}, {"day", 24 * 60}, {"week", 7 * 24 * 60}};
  UnitFactors factors;
  for (const auto& [word, factor] : words) {
    factors.insert({{word.substr(0, 1), factor}, {word, factor}, {word + "s", factor}});
  }
  const auto minutes = term.ends_with('M') ? std::nullopt : parse_quantity(term, factors);
  return minutes ? std::optional(std::min(*minutes, duration_seconds_max) * 60) : std::nullopt;
}

}  // namespace

std::optional<std::chrono::seconds> parse_duration(std::string_view text) {
  const auto typed = normalize_typed(text);
  std::uint64_t total = 0;
  for (std::size_t at = 0; at < typed.size();) {
    const auto end = typed.find_first_of("0123456789", typed.find_first_not_of("0123456789.", at));
    const auto part = seconds_in(normalize_typed(typed.substr(at, end - at)));
    if (!part) {
      return std::nullopt;
    }
    total = std::min(total + *part, duration_seconds_max);
    at = end;
  }
  return typed.empty() ? std::nullopt : std::optional(std::chrono::seconds(total));
}

Result<std::uint64_t> duration_seconds(const std::string& flag, const std::string& text) {
  if (const auto duration = parse_duration(text); duration && duration->count() > 0) {
    return static_cast<std::uint64_t>(duration->count());
  }
  return Error{ErrorCode::value_invalid,
               fmt::format("{} \"{}\" is not a valid duration: write it like 90m, 1h30m or 3d. "
                           "The units are s, m (minutes), h, d and w, so a month is 30d and a year "
                           "365d. A value with a space needs quotes: \"2 weeks\"",
                           flag, normalize_typed(text))};
}

}  // namespace hearth::cli
