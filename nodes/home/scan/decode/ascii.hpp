#pragma once

#include <algorithm>
#include <boost/algorithm/string/trim.hpp>
#include <charconv>
#include <cstdint>
#include <string>
#include <string_view>

namespace hearth::home {

/// Drops spaces and control characters at both ends.
[[nodiscard]] inline std::string_view ascii_trim(std::string_view text) {
  return boost::trim_copy_if(text, [](unsigned char c) { return c <= ' '; });
}

/// Removes the first field and its separator from `text`, and returns the field.
inline std::string_view take_field(std::string_view& text, std::string_view separators) {
  const auto field = text.substr(0, text.find_first_of(separators));
  text.remove_prefix(std::min(text.size(), field.size() + 1));
  return field;
}

/// Whether `word` is one of the space-separated `words`.
[[nodiscard]] inline bool is_one_of(std::string_view word, std::string_view words) {
  while (!words.empty()) {
    if (take_field(words, " ") == word) {
      return true;
    }
  }
  return false;
}

/// The number at the start of `text`, or zero.
[[nodiscard]] inline std::uint32_t leading_number(std::string_view text) {
  std::uint32_t number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

}  // namespace hearth::home
