#pragma once

#include "nodes/home/scan/decode/byte_source.hpp"
#include "nodes/home/scan/probe_answer.hpp"

#include <cstdint>

namespace hearth::home {

/// The offset of the APE and ID3v1 tags at the end.
[[nodiscard]] std::uint64_t end_of_audio(const ByteSource& file);

/// The size of the ID3v2 tag at `offset`, or zero if there is none.
[[nodiscard]] std::uint64_t id3v2_bytes(const ByteSource& file, std::uint64_t offset);

/// The offset after the ID3v2 tags at the start of a file.
[[nodiscard]] std::uint64_t skip_id3v2(const ByteSource& file);

/// Describes MPEG audio or ADTS whose first frame is at most `junk_max` bytes after `start`.
/// The length comes from a Xing or VBRI header that matches the file, from the size if the bit
/// rate is constant, and otherwise from counting frames.
[[nodiscard]] ProbeAnswer probe_audio_frames(const ByteSource& file, std::uint64_t start,
                                             std::uint64_t junk_max);

}  // namespace hearth::home
