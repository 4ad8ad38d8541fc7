#pragma once

#include "messages/base/types.hpp"
#include "messages/home/film_streams.hpp"

#include <cstdint>

namespace hearth::transcode {

/// One coded frame of silence, which needs no frame before it.
struct SilentFrame {
  Bytes data = {};
  std::uint32_t samples = 0;
};

/// A frame that fits between those of `sound`. It is empty unless that is AAC-LC, AC-3 or E-AC-3
/// in mono, stereo or 5.1. In MPEG-TS, each frame of AAC `has_adts_header`.
[[nodiscard]] SilentFrame silent_frame_for(const home::SoundTrack& sound, bool has_adts_header);

}  // namespace hearth::transcode
