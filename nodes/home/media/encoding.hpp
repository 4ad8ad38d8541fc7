#pragma once
// What an audio or video rendition consists of. The home encodes by it, and protocols announce it.

#include "messages/base/result.hpp"
#include "messages/home/item.hpp"
#include "messages/home/rendition.hpp"

#include <algorithm>
#include <cstdint>
#include <initializer_list>

namespace hearth::media {

/// The numbers of a stream apply only if it is not copied.
struct Encoding {
  bool copies_audio = false;
  std::uint32_t sample_rate_hz = 0;
  std::uint32_t channels = 0;
  std::uint32_t audio_kbps = 0;
  std::uint32_t bit_depth = 16;  ///< Of LPCM and FLAC.
  bool has_video = false;
  bool copies_video = false;
  std::uint32_t width_max = 0;
  std::uint32_t height_max = 0;
  std::uint32_t video_max_kbps = 0;  ///< Zero: constant quality at any rate.
  std::uint32_t width = 0;           ///< In square pixels. Zero: the item's shape is unknown.
  std::uint32_t height = 0;
  std::uint32_t frame_step = 1;      ///< One of so many frames is kept.
  bool shows_fields = false;         ///< Each field of an interlaced picture becomes a frame.
  std::uint32_t frame_rate_mhz = 0;  ///< Frames in 1,000 seconds. Zero: unknown.
  bool is_ac3 = false;               ///< Of a film's sound, which is AAC otherwise.
};

/// True for the audio and video formats, which FFmpeg makes while they are sent.
[[nodiscard]] bool is_transcoded(home::RenditionFormat format);

/// True for those of them that hold only sound: MP3, AAC, Opus, LPCM and FLAC.
[[nodiscard]] bool is_music(home::RenditionFormat format);

/// Errors: `not_convertible`, `value_invalid`, `range_invalid` (it starts after the item's end).
[[nodiscard]] Result<void> check_transcode(const home::Item& item,
                                           const home::Rendition& rendition);

/// Every number of `rendition` is an upper limit. A stream is copied only if that was asked for,
/// the format can carry its codec, and it is within the limits.
[[nodiscard]] Encoding encoding_of(const home::Item& item, const home::Rendition& rendition);

/// The mean bit rate of the whole file. Zero: unknown.
[[nodiscard]] std::uint64_t bitrate_kbps_of(const home::Item& item);

/// A `limit` of zero means no limit.
[[nodiscard]] constexpr bool is_within(std::uint64_t value, std::uint64_t limit) {
  return limit == 0 || value <= limit;
}

[[nodiscard]] constexpr std::uint32_t capped(std::uint32_t value, std::uint32_t limit) {
  return is_within(value, limit) ? value : limit;
}

/// The last of the ascending `steps` that is at most `value`, or else the first.
[[nodiscard]] constexpr std::uint32_t step_below(std::uint32_t value,
                                                 std::initializer_list<std::uint32_t> steps) {
  return *(std::upper_bound(steps.begin() + 1, steps.end(), value) - 1);
}

/// Errors: `not_convertible`, if the picture would be converted but the home cannot decode it.
[[nodiscard]] Result<void> check_decodable(const home::Item& item,
                                           const home::Rendition& rendition);

}  // namespace hearth::media
