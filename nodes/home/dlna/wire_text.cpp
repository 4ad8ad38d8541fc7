#include "nodes/home/dlna/wire_text.hpp"

#include "messages/base/text.hpp"
#include "messages/seal/digest.hpp"
#include "messages/seal/random.hpp"
#include "nodes/common/http/text.hpp"

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <fmt/compile.h>
#include <fmt/format.h>
#include <glib.h>
#include <utility>

namespace hearth::dlna {

namespace {

using Hash128 = FixedBytes<struct Hash128Tag, 16>;

}  // namespace

std::optional<std::uint64_t> parse_play_time(std::string_view text) {
  const auto point = std::min(text.find('.'), text.size());
  const auto parts = split(text.substr(0, point), ':');
  const auto fraction = std::string(text.substr(std::min(point + 1, text.size()))) + "000";
  if ((parts.size() != 1 && parts.size() != 3) || !http::all_digits(fraction)) {
    return std::nullopt;
  }
  std::uint64_t seconds = 0;
  std::uint64_t part_max = 1'000'000'000;
  for (const auto part : parts) {
    const auto number = parse_number(part);
    if (!number || *number > std::exchange(part_max, 59)) {
      return std::nullopt;
    }
    seconds = seconds * 60 + *number;
  }
  return seconds * 1000 + parse_number(fraction.substr(0, 3)).value_or(0);
}

std::string one_line(std::string_view text) {
  if (std::all_of(text.begin(), text.end(), [](char c) { return c >= ' ' && c <= '~'; })) {
    return std::string(text);
  }
  std::string line;
  while (!text.empty()) {
    const auto code = g_utf8_get_char_validated(text.data(), static_cast<gssize>(text.size()));
    const bool is_valid = code <= 0x10FFFF;
    const auto size = static_cast<std::size_t>(is_valid ? g_unichar_to_utf8(code, nullptr) : 1);
    if (!is_valid || code == 0xFFFE || code == 0xFFFF) {
      line += "\uFFFD";
    } else if (g_unichar_iscntrl(code) != FALSE || code == 0x2028 || code == 0x2029) {
      line += ' ';
    } else {
      line += text.substr(0, size);
    }
    text.remove_prefix(size);
  }
  return line;
}

std::string xml_text(std::string_view text) {
  return markup_escaped(one_line(text));
}

std::optional<std::uint64_t> parse_number(std::string_view text) {
  std::uint64_t number = 0;
  const auto* end = text.data() + text.size();
  const auto parsed = std::from_chars(text.data(), end, number);
  return parsed.ec == std::errc{} && parsed.ptr == end ? std::optional(number) : std::nullopt;
}

std::string duration_text(std::uint64_t ms) {
  return fmt::format(FMT_COMPILE("{}:{:02}:{:02}.{:03}"), ms / 3'600'000, ms / 60'000 % 60,
                     ms / 1000 % 60, ms % 1000);
}

std::optional<TimeRange> parse_time_range(std::string_view text) {
  constexpr std::string_view unit = "npt=";
  if (!text.starts_with(unit)) {
    return std::nullopt;
  }
  const auto ends = split(text.substr(unit.size()), '-');
  const auto start = parse_play_time(http::trimmed(ends.front()));
  if (ends.size() != 2 || !start) {
    return std::nullopt;
  }
  if (ends.back().empty()) {
    return TimeRange{*start, 0};
  }
  const auto end = parse_play_time(http::trimmed(ends.back()));
  return end && *end > *start ? std::optional(TimeRange{*start, *end}) : std::nullopt;
}

std::string hash_text(std::string_view text) {
  return to_text(seal::digest_as<Hash128>(text_bytes(text)));
}

std::string make_uuid(std::string_view seed) {
  const auto hex = seed.empty() ? to_text(seal::random_id<Hash128>()) : hash_text(seed);
  return fmt::format("uuid:{}-{}-4{}-8{}-{}", hex.substr(0, 8), hex.substr(8, 4), hex.substr(13, 3),
                     hex.substr(17, 3), hex.substr(20));
}

}  // namespace hearth::dlna
