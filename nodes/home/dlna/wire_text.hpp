#pragma once
// Text, numbers and times as UPnP writes them.

#include "messages/base/types.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::dlna {

/// Escapes character data. Controls and line breaks become spaces. Bytes that are not UTF-8, and
/// characters that XML forbids, become U+FFFD.
[[nodiscard]] std::string xml_text(std::string_view text);

/// Like `xml_text`, but without escaping.
[[nodiscard]] std::string one_line(std::string_view text);

/// Appends texts to a string or buffer. It is several times faster than a format string, which
/// matters for what is written once for each item of a list. Inlining makes the lengths of literals
/// constants.
template <class Buffer, class... Texts>
[[gnu::always_inline]] inline void append_texts(Buffer& buffer, const Texts&... texts) {
  const auto used = buffer.size();
  buffer.resize((used + ... + std::string_view(texts).size()));
  char* out = buffer.data() + used;
  ((out = std::copy_n(std::string_view(texts).data(), std::string_view(texts).size(), out)), ...);
}

template <class... Texts>
[[nodiscard, gnu::always_inline]] inline std::string concatenate(const Texts&... texts) {
  std::string whole;
  append_texts(whole, texts...);
  return whole;
}

/// Accepts only decimal digits.
[[nodiscard]] std::optional<std::uint64_t> parse_number(std::string_view text);

/// H:MM:SS.mmm
[[nodiscard]] std::string duration_text(std::uint64_t ms);

/// Seconds or H:MM:SS, with an optional fraction, as milliseconds.
[[nodiscard]] std::optional<std::uint64_t> parse_play_time(std::string_view text);

struct TimeRange {
  std::uint64_t start_ms = 0;
  std::uint64_t end_ms = 0;  ///< Zero: to the end.
  friend bool operator==(const TimeRange&, const TimeRange&) = default;
};

/// Parses a TimeSeekRange.dlna.org header, such as "npt=90.5-" or "npt=0:01:30-0:02:00".
[[nodiscard]] std::optional<TimeRange> parse_time_range(std::string_view text);

/// "uuid:" and a UUID derived from `seed`, or a random one if `seed` is empty.
[[nodiscard]] std::string make_uuid(std::string_view seed = {});

/// A 128-bit hash in hexadecimal.
[[nodiscard]] std::string hash_text(std::string_view text);

[[nodiscard]] inline BytesView text_bytes(std::string_view text) {
  return {reinterpret_cast<const std::uint8_t*>(text.data()), text.size()};
}

}  // namespace hearth::dlna
