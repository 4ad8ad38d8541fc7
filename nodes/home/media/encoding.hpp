#pragma once
// What an audio or video rendition consists of. The home encodes by it, and protocols announce it.

#include "messages/base/result.hpp"
#include "messages/home/home_messages.hpp"
#include "messages/home/rendition.hpp"

#include <cstdint>

namespace hearth::media {

/// The numbers of a stream apply only if it is not copied.
struct Encoding {
  bool copies_audio = false;
  std::uint32_t sample_rate_hz = 0;
  std::uint32_t channels = 0;
  std::uint32_t audio_kbps = 0;
  bool has_video = false;
  bool copies_video = false;
  std::uint32_t width_max = 0;
  std::uint32_t height_max = 0;
  std::uint32_t video_max_kbps = 0;  ///< Zero: constant quality at any rate.
};

/// True for the audio and video formats, which FFmpeg makes while they are sent.
[[nodiscard]] bool is_transcoded(home::RenditionFormat format);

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

}  // namespace hearth::media
