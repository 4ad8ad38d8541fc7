#pragma once

#include "nodes/home/scan/probe_answer.hpp"

#include <string_view>

namespace hearth::home {

/// Reads an M3U or PLS file in any encoding. Entries have "/" as their separator and are lexically
/// normal. They are relative to the playlist or absolute, without a drive letter or "file://host".
/// Other URLs are left out, as is what exceeds `playlist_items_max` or `playlist_bytes_max`.
/// Binary data and HLS playlists are not readable.
[[nodiscard]] ProbeAnswer parse_playlist(std::string_view content);

/// Reads one of Navidrome's .nsp files. The "entries" are the pieces of its rules' JSON. A file
/// with wrong rules is readable, so that its playlist can say what is wrong.
[[nodiscard]] ProbeAnswer parse_smart_playlist(std::string_view content);

}  // namespace hearth::home
