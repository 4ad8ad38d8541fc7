#include "nodes/home/media/hls_playlist.hpp"

#include <fmt/format.h>

namespace hearth::media {

namespace {

constexpr std::uint64_t hls_segment_ms = 4000;
/// A shorter remainder might hold no frame, so it joins the segment before it. That segment's
/// length still rounds to the target duration.
constexpr std::uint64_t hls_remainder_min_ms = 500;
constexpr std::uint64_t hls_duration_max_ms = std::uint64_t{48} * 3600 * 1000;

}  // namespace

Result<std::string> hls_playlist(std::uint64_t duration_ms, const SegmentUrl& url_of) {
  if (duration_ms == 0 || duration_ms > hls_duration_max_ms) {
    return Error{ErrorCode::not_convertible,
                 "HLS needs a known duration of at most 48 hours: ask for MPEG-TS instead"};
  }
  std::string text =
      "#EXTM3U\n#EXT-X-VERSION:3\n#EXT-X-PLAYLIST-TYPE:VOD\n"
      "#EXT-X-INDEPENDENT-SEGMENTS\n#EXT-X-MEDIA-SEQUENCE:0\n";
  text += "#EXT-X-TARGETDURATION:" + std::to_string(hls_segment_ms / 1000) + '\n';
  for (std::uint64_t start_ms = 0; start_ms < duration_ms;) {
    const auto left_ms = duration_ms - start_ms;
    const auto length_ms =
        left_ms < hls_segment_ms + hls_remainder_min_ms ? left_ms : hls_segment_ms;
    text += fmt::format("#EXTINF:{}.{:03},\n{}\n", length_ms / 1000, length_ms % 1000,
                        url_of(start_ms, length_ms));
    start_ms += length_ms;
  }
  return text + "#EXT-X-ENDLIST\n";
}

}  // namespace hearth::media
