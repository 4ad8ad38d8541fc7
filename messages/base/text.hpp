#pragma once
// Unicode as names and searches need it (Unicode 15, by utf8proc), ASCII case, splitting and
// escaping.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth {

/// True for well-formed UTF-8 (no surrogates, no overlong forms).
[[nodiscard]] bool is_utf8(std::string_view text);

/// `text` in NFC, or nothing if it is not UTF-8.
[[nodiscard]] std::optional<std::string> nfc(std::string_view text);

/// `text` in NFC and case-folded: equal for texts that people take for the same. Nothing if it is
/// not UTF-8.
[[nodiscard]] std::optional<std::string> fold_case(std::string_view text);

[[nodiscard]] constexpr char ascii_lower(char c) {
  return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
}

/// `text` with its ASCII letters in lower case. Offsets into it apply to `text` too.
[[nodiscard]] std::string ascii_lower(std::string_view text);

/// `text` without `blanks` at both ends.
[[nodiscard]] std::string_view trim(std::string_view text, std::string_view blanks = " \t\r\n");

/// Splits `text` at each `separator`. Empty parts stay, so there is at least one.
[[nodiscard]] std::vector<std::string_view> split(std::string_view text, char separator);

/// Splits `text` at any of `separators`, and leaves out empty parts.
[[nodiscard]] std::vector<std::string> split_at_any(std::string_view text,
                                                    std::string_view separators);

enum class HexCase : std::uint8_t { upper, lower };

/// Percent-encodes all but the unreserved characters of RFC 3986 and those in `kept`.
[[nodiscard]] std::string percent_encoded(std::string_view text, std::string_view kept = {},
                                          HexCase hex_case = HexCase::upper);

/// What to do with a "%" that is not followed by two hexadecimal digits.
enum class BadEscape : std::uint8_t { refuse, keep };

/// Undoes percent-encoding; "+" stays as it is. Returns nothing if it refuses a bad escape.
[[nodiscard]] std::optional<std::string> percent_decoded(std::string_view text,
                                                         BadEscape bad = BadEscape::refuse);

/// Replaces the characters in `special`, at most eight ASCII ones, with XML or HTML references.
[[nodiscard]] std::string markup_escaped(std::string_view text, std::string_view special = "&<>");

}  // namespace hearth
