#pragma once

#include <cstdint>
#include <limits>

namespace hearth::home {

/// Numbers travel on the wire: append only.
enum class RenditionFormat : std::uint8_t {
  original = 0,
  jpeg =
      1,  ///< Upright. Of a photo, of a track's cover, or of a film's poster or one of its frames.
  webvtt = 2,
  srt = 3,
  mp3 = 4,
  aac = 5,          ///< In ADTS.
  opus = 6,         ///< In Ogg.
  lpcm = 7,         ///< Big-endian 16-bit samples without a header (audio/L16).
  mpegts = 8,       ///< H.264 and AAC.
  hls_segment = 9,  ///< As `mpegts`, with timestamps that continue from `start_ms`.
};

/// A form of an item that the home makes on demand. A limit of zero means the default.
struct Rendition {
  RenditionFormat format = RenditionFormat::original;
  std::uint32_t width_max = 0;  ///< Pixels. Nothing is enlarged.
  std::uint32_t height_max = 0;
  std::uint32_t subtitle = 0;  ///< An index into `ItemDetails::subtitles`.
  std::uint32_t bitrate_max_kbps = 0;
  std::uint32_t sample_rate_hz = 0;
  std::uint32_t channels = 0;
  std::uint64_t start_ms = 0;
  std::uint64_t length_ms = 0;  ///< Zero: to the end.
  bool copies_video = false;    ///< Remux the video instead of encoding it.
  bool copies_audio = false;
  friend bool operator==(const Rendition&, const Rendition&) = default;
};

/// The size in the header of a rendition that is sent while it is being made.
inline constexpr std::uint64_t size_unknown = std::numeric_limits<std::uint64_t>::max();

}  // namespace hearth::home
