#pragma once
// Video-on-demand media playlists (RFC 8216).

#include "messages/base/result.hpp"
#include "messages/home/item.hpp"
#include "messages/home/rendition.hpp"
#include "nodes/common/http/message.hpp"

#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::media {

inline constexpr std::string_view hls_playlist_mime = "application/vnd.apple.mpegurl";

/// Returns the URL that serves or lists this rendition. It may be relative.
using RenditionUrl = std::function<std::string(const home::Rendition&)>;

/// The playlist of a rendition in one of the HLS formats. If it has `starts_at_key_frame`, segments
/// run from key frame to key frame for two to ten seconds, which suits a copied picture and the
/// variants beside it. Otherwise they last about four, and begin at key frames where they can.
/// Errors: `not_convertible` if the duration is unknown or above 48 hours.
[[nodiscard]] Result<std::string> hls_playlist(const home::Item& item,
                                               const home::Rendition& rendition,
                                               std::span<const std::uint64_t> key_frames_ms,
                                               const RenditionUrl& url_of);

/// The ascending times at which `segment` and the next ones begin and end, in every playlist that
/// may have listed it.
[[nodiscard]] std::vector<std::uint64_t> hls_cuts_from(
    const home::Item& item, const home::Rendition& segment,
    std::span<const std::uint64_t> key_frames_ms);

/// A digest of what the URLs in a film's playlists rely on: its size, its parts and its sound
/// tracks. Each URL carries it, so that none is answered from a replacement. A file that is only
/// touched or moved keeps it. It is empty for a song.
[[nodiscard]] std::string film_stamp(const home::Item& film);
/// The error of a URL with another stamp.
[[nodiscard]] Error film_replaced();

/// The playlist of a subtitle track, which is a single WebVTT segment.
[[nodiscard]] std::string hls_subtitle_playlist(std::uint64_t duration_ms, std::string_view url);

/// A response with this playlist, or the problem document of its error.
[[nodiscard]] http::Response hls_response(Result<std::string> playlist);

}  // namespace hearth::media
