#pragma once
// Keeps the WebVTT and SRT that a home writes in step with a converted film.

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::media {

/// The 90 kHz timestamp that HLS segments give to the start of the film.
inline constexpr std::uint64_t hls_first_timestamp = 126'000;

struct SubtitleCue {
  std::uint64_t from_ms = 0;
  std::uint64_t to_ms = 0;
  std::string text = {};
};

[[nodiscard]] std::vector<SubtitleCue> subtitle_cues(std::string_view text);

/// Moves all cues so that `start_ms` is zero, and leaves out those that end before it.
[[nodiscard]] std::string shifted_subtitles(std::string_view text, std::uint64_t start_ms);

/// Adds the cues of `later`, which are those of a part of the film that begins at `start_ms`.
[[nodiscard]] std::string appended_subtitles(std::string text, std::string_view later,
                                             std::uint64_t start_ms);

/// Adds the header that ties WebVTT to the timestamps of HLS segments (RFC 8216, 3.5).
[[nodiscard]] std::string with_timestamp_map(std::string webvtt);

}  // namespace hearth::media
