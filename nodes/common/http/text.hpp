#pragma once
// Characters and lists of RFC 9110 section 5.6, ASCII only whatever the locale.

#include "messages/base/text.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::http {

[[nodiscard]] constexpr bool is_digit(char c) {
  return c >= '0' && c <= '9';
}
[[nodiscard]] constexpr bool is_control(char c) {
  return (static_cast<unsigned char>(c) < 0x20 && c != '\t') || c == 0x7F;
}
[[nodiscard]] constexpr bool is_token_char(char c) {
  const char lower = ascii_lower(c);
  return is_digit(c) || (lower >= 'a' && lower <= 'z') ||
         std::string_view{"!#$%&'*+-.^_`|~"}.find(c) != std::string_view::npos;
}

[[nodiscard]] inline bool all_digits(std::string_view text) {
  return !text.empty() && std::all_of(text.begin(), text.end(), is_digit);
}

[[nodiscard]] inline bool is_token(std::string_view text) {
  return !text.empty() && std::all_of(text.begin(), text.end(), is_token_char);
}

/// Without spaces and tabs at both ends.
[[nodiscard]] inline std::string_view trimmed(std::string_view text) {
  return trim(text, " \t");
}

/// The elements between commas, trimmed, empty ones left out (RFC 9110 5.6.1.2).
[[nodiscard]] inline std::vector<std::string_view> list_elements(std::string_view text) {
  auto elements = split(text, ',');
  std::ranges::transform(elements, elements.begin(), trimmed);
  std::erase(elements, "");
  return elements;
}

}  // namespace hearth::http
