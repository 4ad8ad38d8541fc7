#pragma once
// The CEA-608 captions that television puts inside MPEG-2 and H.264 pictures. Source: ATSC A/53-4.

#include "nodes/home/scan/decode/byte_source.hpp"
#include "nodes/home/scan/decode/subtitle_cues.hpp"

#include <cstdint>
#include <string_view>
#include <vector>

namespace hearth::home {

/// The captions' data in a coded frame, in groups of three bytes. Empty: it has none.
[[nodiscard]] std::string_view caption_data_in(std::string_view frame);
/// Reads the whole film, but decodes no picture. Empty unless `stream` is its picture.
[[nodiscard]] std::vector<Cue> decode_captions(const ByteSource& film, std::uint32_t stream);

}  // namespace hearth::home
