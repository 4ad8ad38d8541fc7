#pragma once

#include "nodes/home/scan/decode/byte_source.hpp"
#include "nodes/home/scan/decode/subtitle_cues.hpp"
#include "nodes/home/scan/media_type.hpp"

#include <cstdint>

namespace hearth::home {

/// Converts a subtitle file in any encoding, or the subtitle `stream` of a film.
/// The result is empty if there are no text subtitles. A file that counts frames, and states no
/// rate of its own, goes by `frame_rate_mhz`.
[[nodiscard]] Bytes convert_subtitles(const ByteSource& file, const MediaType& type,
                                      std::uint32_t stream, CueFormat format,
                                      std::uint32_t frame_rate_mhz = 0);

}  // namespace hearth::home
