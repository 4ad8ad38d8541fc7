#include "messages/base/outside_text.hpp"

#include "messages/base/fixed_bytes.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <utf8proc.h>

namespace hearth {
namespace {

/// Joins what `rewrite` returns for each code point and its bytes. A stray byte has the code -1.
template <class Rewrite>
std::string rewrite_characters(std::string_view text, const Rewrite& rewrite) {
  std::string out;
  while (!text.empty()) {
    std::int32_t code = -1;
    const auto taken = utf8proc_iterate(reinterpret_cast<const utf8proc_uint8_t*>(text.data()),
                                        static_cast<utf8proc_ssize_t>(text.size()), &code);
    const auto bytes = text.substr(0, taken > 0 ? static_cast<std::size_t>(taken) : 1);
    out += rewrite(taken > 0 ? code : -1, bytes);
    text.remove_prefix(bytes.size());
  }
  return out;
}

bool steers_terminal(std::int32_t code) {
  return code < 0x20 || (code >= 0x7F && code <= 0x9F) || (code >= 0x2028 && code <= 0x202E) ||
         (code >= 0x2066 && code <= 0x2069);
}

std::string utf8_from_utf16(std::string_view units, bool big_endian) {
  const auto unit_at = [units, big_endian](std::size_t at) -> std::int32_t {
    const auto first = static_cast<unsigned char>(units[at]);
    const auto second = static_cast<unsigned char>(units[at + 1]);
    return big_endian ? first * 256 + second : second * 256 + first;
  };
  std::string out;
  for (std::size_t at = 0; at + 1 < units.size(); at += 2) {
    auto code = unit_at(at);
    const auto next = at + 3 < units.size() ? unit_at(at + 2) : 0;
    if (code >= 0xD800 && code < 0xDC00 && next >= 0xDC00 && next < 0xE000) {
      code = 0x10000 + (code - 0xD800) * 0x400 + (next - 0xDC00);
      at += 2;
    }
    std::array<utf8proc_uint8_t, 4> bytes{};
    const auto size =
        utf8proc_encode_char(utf8proc_codepoint_valid(code) ? code : 0xFFFD, bytes.data());
    out.append(bytes.begin(), bytes.begin() + size);
  }
  return out;
}

}  // namespace

std::string decode_text(std::string_view content) {
  const bool big_endian = content.starts_with("\xFE\xFF");
  if (big_endian || content.starts_with("\xFF\xFE")) {
    return utf8_from_utf16(content.substr(2), big_endian);
  }
  return std::string(content.substr(content.starts_with("\xEF\xBB\xBF") ? 3 : 0));
}

std::string normalize_typed(std::string_view text) {
  const auto plain =
      rewrite_characters(text, [](std::int32_t code, std::string_view bytes) -> std::string_view {
        constexpr std::int32_t minus_sign = 0x2212;
        const auto category = utf8proc_category(code);
        if (category == UTF8PROC_CATEGORY_PD || code == minus_sign) {
          return "-";
        }
        if (category == UTF8PROC_CATEGORY_ZS || (code >= '\t' && code <= '\r')) {
          return " ";
        }
        return category == UTF8PROC_CATEGORY_CF ? "" : bytes;
      });
  return std::string(trim(plain, " "));
}

std::string mask_controls(std::string_view text, std::string_view kept) {
  if (std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; })) {
    return std::string(text);  // Most texts are printable ASCII, and need no decoding.
  }
  return rewrite_characters(text, [kept](std::int32_t code, std::string_view bytes) {
    return steers_terminal(code) && kept.find(bytes) == std::string_view::npos ? "?" : bytes;
  });
}

std::string escape_json_controls(std::string_view json) {
  return rewrite_characters(json, [](std::int32_t code, std::string_view bytes) {
    if (code < 0x20 || !steers_terminal(code)) {
      return std::string(bytes);
    }
    const std::array unit{static_cast<std::uint8_t>(code / 256),
                          static_cast<std::uint8_t>(code % 256)};
    return std::string("\\u").append(to_hex(unit));
  });
}

}  // namespace hearth
