#pragma once

#include <cstdint>
#include <limits>
#include <optional>

namespace hearth::home {

/// Numbers travel on the wire: append only.
enum class RenditionFormat : std::uint8_t {
  original = 0,
  jpeg =
      1,  ///< Upright. Of a photo, of a track's cover, or of a film's poster or one of its frames.
  webvtt = 2,
  srt = 3,
  mp3 = 4,
  aac = 5,            ///< In ADTS.
  opus = 6,           ///< In Ogg.
  lpcm = 7,           ///< Big-endian 16-bit samples without a header (audio/L16).
  mpegts = 8,         ///< H.264 and AAC, unless a stream is copied or `surround` is set.
  hls_segment = 9,    ///< As `mpegts`, with timestamps that continue from `start_ms`.
  lyrics = 10,        ///< UTF-8 text, as LRC if it is timed.
  flac = 11,          ///< 16 or 24 bits, without compression.
  key_frames = 12,    ///< The times of a film's key frames in milliseconds, one on each line.
  hls_fragment = 13,  ///< As `hls_segment`, in fragmented MP4, which carries more codecs.
  hls_header = 14,    ///< The initialization section of the fragments with the same values.
};

/// What a film's sound with more than two channels is encoded as. Numbers travel on the wire.
enum class Surround : std::uint8_t { stereo = 0, aac = 1, ac3 = 2 };

/// A form of an item that the home makes on demand. A limit of zero means the default.
struct Rendition {
  RenditionFormat format = RenditionFormat::original;
  std::uint32_t width_max = 0;  ///< Pixels. Nothing is enlarged.
  std::uint32_t height_max = 0;
  std::uint32_t subtitle = 0;  ///< An index into `ItemDetails::subtitles`.
  std::uint32_t bitrate_max_kbps = 0;
  std::uint32_t sample_rate_hz = 0;
  std::uint32_t channels = 0;
  std::uint64_t start_ms = 0;   ///< Subtitles are shifted so that this time is zero.
  std::uint64_t length_ms = 0;  ///< Zero: to the end.
  bool copies_video = false;    ///< Remux the video instead of encoding it.
  bool copies_audio = false;
  /// The caller would rather wait than get music of `size_unknown`.
  bool needs_length = false;
  /// An index into `ItemDetails::sounds`. Unset: the default track.
  std::optional<std::uint32_t> sound = {};
  /// An index into `ItemDetails::picture_subtitles`, of the track that is drawn into the picture.
  std::optional<std::uint32_t> burnt_subtitle = {};
  std::uint32_t frame_rate_max = 0;  ///< Frames a second.
  Surround surround = Surround::stereo;
  /// `start_ms` is zero or a time from `key_frames`. Only such an HLS segment copies the picture,
  /// and it must then end at such a time too, or with the film.
  bool starts_at_key_frame = false;
  bool has_other_languages = false;  ///< In `mpegts`, more sound tracks follow the chosen one.
  /// Music is converted to `sample_rate_hz` itself, if its format has that rate.
  bool has_exact_rate = false;
  /// Nobody is listening yet, so its conversion gives way to others.
  bool is_background = false;
  friend bool operator==(const Rendition&, const Rendition&) = default;
};

/// The size in the header of a rendition that is sent while it is being made.
inline constexpr std::uint64_t size_unknown = std::numeric_limits<std::uint64_t>::max();

}  // namespace hearth::home
