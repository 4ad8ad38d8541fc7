#include "messages/base/outside_text.hpp"

#include "messages/base/fixed_bytes.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <array>
#include <boost/endian/conversion.hpp>
#include <boost/nowide/utf/convert.hpp>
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

/// Boost needs no shared library for this, whereas ICU would be loaded by each hearth-sandbox.
std::string utf8_from_utf16(std::string_view bytes, bool big_endian) {
  const auto load = big_endian ? boost::endian::load_big_u16 : boost::endian::load_little_u16;
  std::u16string units;
  for (std::size_t at = 0; at + 1 < bytes.size(); at += 2) {
    units += static_cast<char16_t>(load(reinterpret_cast<const unsigned char*>(&bytes[at])));
  }
  return boost::nowide::utf::convert_string<char>(units.data(), units.data() + units.size());
}

}  // namespace

std::string decode_text(std::string_view content) {
  const bool big_endian = content.starts_with("\xFE\xFF");
  if (big_endian || content.starts_with("\xFF\xFE")) {
    return utf8_from_utf16(content.substr(2), big_endian);
  }
  return std::string(content.substr(content.starts_with("\xEF\xBB\xBF") ? 3 : 0));
}

std::string decode_unicode(std::string_view content) {
  const auto text = decode_text(content);
  // ASCII characters have a zero half in UTF-16.
  const auto sampled = std::min<std::size_t>(text.size(), 512);
  std::array<std::size_t, 2> zeros{};
  for (std::size_t i = 0; i < sampled; ++i) {
    zeros[i % 2] += text[i] == '\0' ? 1U : 0U;
  }
  const auto [fewer, more] = std::ranges::minmax(zeros);
  return more > fewer + sampled / 8 ? utf8_from_utf16(text, zeros[0] == more) : text;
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
