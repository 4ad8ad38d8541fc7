#pragma once
// What the choice of a film's rendition needs to know about its streams.

#include <cstddef>
#include <cstdint>
#include <string>

namespace hearth::home {

inline constexpr std::size_t sounds_max = 32;
inline constexpr std::size_t picture_subtitles_max = 32;

/// One sound track of a film.
struct SoundTrack {
  std::string language = {};  ///< As the file states it, such as "en" or "deu".
  std::string title = {};
  std::string codec = {};    ///< FFmpeg's name.
  std::uint32_t stream = 0;  ///< FFmpeg's stream index.
  std::uint32_t channels = 0;
  std::uint32_t sample_rate_hz = 0;
  bool is_default = false;     ///< The prober sets it on exactly one track of a film.
  bool is_commentary = false;  ///< Also a description of the picture for the blind.
  friend bool operator==(const SoundTrack&, const SoundTrack&) = default;
};

/// How a picture's values map to light. Numbers are stored: append only.
enum class Transfer : std::uint8_t { sdr = 0, pq = 1, hlg = 2 };

/// The properties of a film's picture besides its codec, level, depth and size. Zero or empty means
/// unknown.
struct PictureTraits {
  std::string profile = {};  ///< FFmpeg's name in lower case, such as "high" or "main 10".
  std::string tag = {};      ///< The sample entry in an MP4 file, such as "hvc1" or "hev1".
  std::uint32_t frame_rate_mhz = 0;  ///< Frames in 1,000 seconds.
  /// The shape of a stored pixel, before any rotation. Both are zero only if the film was described
  /// by a home that knows none of these traits.
  std::uint32_t pixel_width = 0;
  std::uint32_t pixel_height = 0;
  /// The longest time between two key frames in the file's index. Zero: it has no usable index.
  std::uint32_t key_frame_gap_ms = 0;
  std::uint32_t peak_kbps = 0;  ///< Of the whole file, over a few seconds.
  Transfer transfer = Transfer::sdr;
  std::uint8_t orientation = 0;  ///< As in EXIF: above 1, the player must turn or mirror it.
  bool is_interlaced = false;
  friend bool operator==(const PictureTraits&, const PictureTraits&) = default;
};

}  // namespace hearth::home
