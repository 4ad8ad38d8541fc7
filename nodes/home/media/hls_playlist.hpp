#pragma once

#include "messages/base/result.hpp"

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

namespace hearth::media {

inline constexpr std::string_view hls_playlist_mime = "application/vnd.apple.mpegurl";

/// Returns the URL of the `hls_segment` rendition with these values. It may be relative.
using SegmentUrl = std::function<std::string(std::uint64_t start_ms, std::uint64_t length_ms)>;

/// A video-on-demand media playlist (RFC 8216) with segments of four seconds.
/// Errors: `not_convertible` if the duration is unknown or above 48 hours.
[[nodiscard]] Result<std::string> hls_playlist(std::uint64_t duration_ms, const SegmentUrl& url_of);

}  // namespace hearth::media
