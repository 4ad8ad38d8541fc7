#include "messages/base/text.hpp"

#include "messages/base/fixed_bytes.hpp"
#include "messages/base/limits.hpp"

#include <algorithm>
#include <array>
#include <boost/algorithm/string/classification.hpp>
#include <boost/algorithm/string/split.hpp>
#include <boost/algorithm/string/trim.hpp>
#include <cstdlib>
#include <memory>
#include <utf8proc.h>

namespace hearth {

namespace {

std::optional<std::string> map_at_once(std::string_view text, int options) {
  utf8proc_uint8_t* mapped = nullptr;
  const auto size = utf8proc_map(reinterpret_cast<const utf8proc_uint8_t*>(text.data()),
                                 static_cast<utf8proc_ssize_t>(text.size()), &mapped,
                                 static_cast<utf8proc_option_t>(options));
  const std::unique_ptr<utf8proc_uint8_t, decltype(&std::free)> owner(mapped, &std::free);
  if (size < 0) {
    return std::nullopt;
  }
  return std::string(reinterpret_cast<const char*>(mapped), static_cast<std::size_t>(size));
}

/// The length of `text` up to a mark that follows 30 others, the limit of Unicode's stream-safe
/// format (UAX #15).
std::size_t stream_safe_bytes(std::string_view text) {
  constexpr int marks_max = 30;
  std::size_t at = 0;
  for (int marks = 0; at < text.size();) {
    utf8proc_int32_t code = 0;
    const auto taken = utf8proc_iterate(reinterpret_cast<const utf8proc_uint8_t*>(&text[at]),
                                        static_cast<utf8proc_ssize_t>(text.size() - at), &code);
    if (taken <= 0) {
      return text.size();
    }
    const auto category = utf8proc_category(code);
    marks = category == UTF8PROC_CATEGORY_MN || category == UTF8PROC_CATEGORY_MC ? marks + 1 : 0;
    if (marks > marks_max) {
      break;
    }
    at += static_cast<std::size_t>(taken);
  }
  return at;
}

/// utf8proc sorts a run of combining marks in quadratic time, so long runs are divided. Names stay
/// whole, because their keys are stored.
std::optional<std::string> map(std::string_view text, int options) {
  if (text.size() <= limits::name_bytes_max) {
    return map_at_once(text, options);
  }
  std::string whole;
  while (!text.empty()) {
    const auto bytes = stream_safe_bytes(text);
    const auto piece = map_at_once(text.substr(0, bytes), options);
    if (!piece) {
      return std::nullopt;
    }
    whole += *piece;
    text.remove_prefix(bytes);
  }
  return whole;
}

}  // namespace

bool is_utf8(std::string_view text) {
  const auto is_ascii = [](char c) { return (static_cast<unsigned char>(c) & 0x80U) == 0; };
  if (std::all_of(text.begin(), text.end(), is_ascii)) {
    return true;  // as most texts are: the tables are for the others
  }
  return utf8proc_decompose(reinterpret_cast<const utf8proc_uint8_t*>(text.data()),
                            std::ssize(text), nullptr, 0, {}) >= 0;
}

std::optional<std::string> nfc(std::string_view text) {
  return map(text, UTF8PROC_STABLE | UTF8PROC_COMPOSE);
}

std::optional<std::string> fold_case(std::string_view text) {
  return map(text, UTF8PROC_STABLE | UTF8PROC_COMPOSE | UTF8PROC_CASEFOLD);
}

std::string ascii_lower(std::string_view text) {
  std::string lower(text);
  std::ranges::transform(lower, lower.begin(), [](char c) { return ascii_lower(c); });
  return lower;
}

std::string_view trim(std::string_view text, std::string_view blanks) {
  return boost::trim_copy_if(text, boost::is_any_of(blanks));
}

std::vector<std::string_view> split(std::string_view text, char separator) {
  std::vector<std::string_view> parts;
  boost::split(parts, text, [separator](char c) { return c == separator; });
  return parts;
}

std::vector<std::string> split_at_any(std::string_view text, std::string_view separators) {
  std::vector<std::string> parts;
  boost::split(parts, text, boost::is_any_of(separators), boost::token_compress_on);
  std::erase(parts, "");
  return parts;
}

std::string percent_encoded(std::string_view text, std::string_view kept, HexCase hex_case) {
  const std::string_view hex = hex_case == HexCase::upper ? "0123456789ABCDEF" : "0123456789abcdef";
  std::string encoded;
  for (const char c : text) {
    const char lower = ascii_lower(c);
    if ((c >= '0' && c <= '9') || (lower >= 'a' && lower <= 'z') || c == '-' || c == '.' ||
        c == '_' || c == '~' || kept.find(c) != std::string_view::npos) {
      encoded += c;
    } else {
      const auto byte = static_cast<std::uint8_t>(c);
      encoded += {'%', hex[byte >> 4U], hex[byte & 15U]};
    }
  }
  return encoded;
}

std::optional<std::string> percent_decoded(std::string_view text, BadEscape bad) {
  std::string decoded;
  decoded.reserve(text.size());
  for (std::size_t at = 0; at < text.size(); ++at) {
    const auto byte = text[at] == '%' ? from_hex(text.substr(at + 1, 2)) : std::nullopt;
    if (byte && !byte->empty()) {
      decoded += static_cast<char>(byte->front());
      at += 2;
    } else if (text[at] != '%' || bad == BadEscape::keep) {
      decoded += text[at];
    } else {
      return std::nullopt;
    }
  }
  return decoded;
}

std::string markup_escaped(std::string_view text, std::string_view special) {
  // One search with memchr for each special character is faster than one loop over the bytes.
  std::array<std::size_t, 8> next{std::string_view::npos};
  for (std::size_t i = 0; i < special.size(); ++i) {
    next.at(i) = text.find(special[i]);
  }
  std::string escaped;
  escaped.reserve(text.size() + text.size() / 4);
  for (std::size_t done = 0;;) {
    auto& at = *std::min_element(next.begin(), next.begin() + std::ssize(special));
    escaped += text.substr(done, at - done);
    if (at == std::string_view::npos) {
      return escaped;
    }
    switch (text[at]) {
      case '&': escaped += "&amp;"; break;
      case '<': escaped += "&lt;"; break;
      case '>': escaped += "&gt;"; break;
      case '"': escaped += "&quot;"; break;
      default: escaped += "&#" + std::to_string(static_cast<unsigned char>(text[at])) + ';';
    }
    done = at + 1;
    at = text.find(text[at], done);
  }
}

}  // namespace hearth
