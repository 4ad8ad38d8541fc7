#pragma once
// What the choice of a film's rendition needs to know about its streams.

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace hearth::home {

inline constexpr std::size_t sounds_max = 32;
inline constexpr std::size_t picture_subtitles_max = 32;
inline constexpr std::size_t recording_parts_max = 128;
/// From the sample size of an `ipcm` entry in MP4 to that of its `pcmC` box.
inline constexpr std::uint64_t true_depth_distance = 22;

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
  bool has_gaps = false;  ///< It begins late, pauses or ends early, so HLS fills it with silence.
  std::uint8_t aac_object_type = 0;  ///< 2 is AAC-LC, and 5 HE-AAC. Zero: unknown.
  std::uint32_t bitrate_kbps = 0;    ///< Zero: unknown.
  /// Above zero: it is the Nth of the sound files beside the film. Never stored.
  std::uint32_t file = 0;
  /// Above zero: the place in the file of a byte that misstates the depth of its PCM samples. The
  /// true depth stands `true_depth_distance` bytes later.
  std::uint64_t wrong_depth_at = 0;
  friend bool operator==(const SoundTrack&, const SoundTrack&) = default;
};

/// How a picture's values map to light. Numbers are stored: append only.
enum class Transfer : std::uint8_t { sdr = 0, pq = 1, hlg = 2 };

/// A stretch of an MPEG stream between two jumps of its timestamps.
struct RecordingPart {
  std::uint64_t first_byte = 0;
  std::uint32_t duration_ms = 0;
  friend bool operator==(const RecordingPart&, const RecordingPart&) = default;
};

/// The properties of a film's picture besides its codec, level, depth and size. Zero or empty means
/// unknown.
struct PictureTraits {
  std::string profile = {};          ///< FFmpeg's name in lower case, such as "high" or "main 10".
  std::string tag = {};              ///< The sample entry in an MP4 file, such as "hvc1" or "hev1".
  std::uint32_t frame_rate_mhz = 0;  ///< Frames in 1,000 seconds.
  /// The shape of a stored pixel, before any rotation. Both are zero only if the film was described
  /// by an early release, and has not been read again.
  std::uint32_t pixel_width = 0;
  std::uint32_t pixel_height = 0;
  /// The longest time between two key frames in the file's index. Zero: it has no usable index.
  std::uint32_t key_frame_gap_ms = 0;
  std::uint32_t peak_kbps = 0;  ///< Of the whole file, over a few seconds.
  Transfer transfer = Transfer::sdr;
  std::uint8_t orientation = 0;  ///< As in EXIF: above 1, the player must turn or mirror it.
  bool is_interlaced = false;
  /// It is Dolby Vision without a compatible base layer, so other decoders show wrong colours.
  bool needs_dolby_vision = false;
  bool ends_early = false;       ///< The sound outlasts it.
  bool has_closed_gops = false;  ///< Every key frame that was sampled is an IDR frame.
  /// The longest distance of key frames that was seen in a file without an index.
  std::uint32_t key_frame_search_ms = 0;
  std::uint32_t own_mean_kbps = 0;        ///< Without the film's other streams.
  std::uint32_t own_peak_kbps = 0;        ///< Likewise, of its heaviest HLS segment.
  std::string codec_string = {};          ///< As in RFC 6381, such as "hvc1.2.4.H153.B0".
  std::vector<RecordingPart> parts = {};  ///< Empty unless the timestamps jump.
  bool is_undecodable = false;            ///< The home's FFmpeg has no decoder for it.
  /// It states neither primaries nor a matrix. FFmpeg writes that from RGB, with BT.601's matrix.
  bool states_only_transfer = false;
  friend bool operator==(const PictureTraits&, const PictureTraits&) = default;
};

}  // namespace hearth::home
