#include "nodes/home/renderer/clock_text.hpp"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <cstdint>
#include <fmt/format.h>

namespace hearth::renderer {

std::optional<Millis> parse_clock(std::string_view text) {
  const auto dot = std::min(text.find('.'), text.size());
  const auto fraction = text.substr(std::min(dot + 1, text.size()));
  const auto* const end = text.data() + dot;
  const auto* at = text.data();
  Millis time{};
  for (int field = 0;; ++field) {
    std::uint32_t number = 0;
    const auto [next, error] = std::from_chars(at, end, number);
    if (error != std::errc{} || field > 2 || (field > 0 && number > 59) ||
        (next != end && *next != ':')) {
      return std::nullopt;
    }
    time = time * 60 + std::chrono::seconds(number);
    if (next == end) {
      break;
    }
    at = next + 1;
  }
  if (fraction.find_first_not_of("0123456789/") != std::string_view::npos) {
    return std::nullopt;
  }
  Millis unit{fraction.find('/') == std::string_view::npos ? 100 : 0};
  for (const char digit : fraction) {
    time += unit * (digit - '0');
    unit /= 10;
  }
  return time <= std::chrono::hours(1000) ? std::optional(time) : std::nullopt;
}

std::string clock_text(Millis time) {
  const auto seconds = time.count() / 1000;
  return fmt::format("{}:{:02}:{:02}", seconds / 3600, seconds / 60 % 60, seconds % 60);
}

}  // namespace hearth::renderer
