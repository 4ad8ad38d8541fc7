#pragma once
// Where a film can be cut without encoding it. Only the index of Matroska and MP4 files is read.

#include "messages/base/types.hpp"
#include "messages/home/film_streams.hpp"
#include "nodes/home/scan/decode/byte_source.hpp"

#include <cstdint>

namespace hearth::home {

class AvInput;

/// Sets `key_frame_gap_ms` and `peak_kbps`. It moves the position of `film`.
void describe_key_frames(AvInput& film, std::uint64_t duration_ms, std::uint64_t file_bytes,
                         PictureTraits& picture);

/// The text of `RenditionFormat::key_frames`. Its first line is always 0.
[[nodiscard]] Bytes key_frames_text(const ByteSource& film);

}  // namespace hearth::home
