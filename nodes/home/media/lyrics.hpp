#pragma once

#include "nodes/home/media/library.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::media {

inline constexpr std::string_view lyrics_mime = "text/plain; charset=utf-8";

struct LyricLine {
  std::uint64_t start_ms = 0;  ///< Zero in lyrics that are not timed.
  std::string text;            ///< Empty between verses, and where the singing pauses.
  friend bool operator==(const LyricLine&, const LyricLine&) = default;
};

struct Lyrics {
  bool is_timed = false;
  std::string language;  ///< As the file states it, such as "eng". Empty: unknown.
  std::vector<LyricLine> lines;
};

/// Reads LRC or plain text. Timed lines come in order, with the file's offset applied and without
/// the times of single words. Text that is not UTF-8 has no lines.
[[nodiscard]] Lyrics parse_lyrics(std::string_view text);

/// Reads the lyrics of a track. One without lyrics has no lines. Errors: those of a stream.
Task<Lyrics> fetch_lyrics(Library library, ItemId track);

}  // namespace hearth::media
