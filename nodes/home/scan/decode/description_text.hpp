#pragma once
// Reads the files that describe a video or a photo, and the tags that do the same.

#include "nodes/home/scan/probe_answer.hpp"

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

inline constexpr std::size_t description_bytes_max = std::size_t{1} << 20U;

/// Reads one of Kodi's NFO files in any encoding. The role is `film` or `episode`, or none for a
/// series. Other text, such as a URL or a release group's notes, is not readable.
[[nodiscard]] ProbeAnswer parse_nfo(std::string_view content);
/// Reads the capture time, caption and keywords in a JSON file of Google Takeout, and `is_hidden`.
[[nodiscard]] ProbeAnswer parse_takeout_json(std::string_view content);
/// Reads the capture time, caption and keywords in an XMP sidecar.
[[nodiscard]] ProbeAnswer parse_xmp(std::string_view content);
/// Calls the one of these that `extension` names.
[[nodiscard]] ProbeAnswer parse_description(std::string_view extension, std::string_view content);

/// Reads the tag "OverDrive MediaMarkers", in which audiobooks from libraries keep their chapters.
[[nodiscard]] std::vector<Chapter> parse_media_markers(std::string_view text);

/// Sets the `FilmFacts` that a video's tags state. The role is `clip` if a camera wrote them.
/// `tag` returns the value of the tag that FFmpeg names so, or an empty text.
void take_film_tags(const std::function<std::string(const char*)>& tag, ProbeAnswer& answer);

}  // namespace hearth::home
