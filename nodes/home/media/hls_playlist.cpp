#include "nodes/home/media/hls_playlist.hpp"

#include "actors/library/names/stable_hash.hpp"
#include "messages/home/copied_segment.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/home/media/encoding.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <iterator>
#include <utility>
#include <vector>

namespace hearth::media {

namespace {

/// A player waits for a whole segment, so those that are encoded are short.
constexpr std::uint64_t short_segment_ms = 4000;
/// A shorter remainder might hold no frame or no sound, so it joins the segment before it.
constexpr std::uint64_t hls_remainder_min_ms = 500;
constexpr std::uint64_t hls_duration_max_ms = std::uint64_t{48} * 3600 * 1000;
/// Enough for the muxer to have seen both streams.
constexpr std::uint64_t hls_header_ms = 2000;

/// The key frame that is nearest to `wanted_ms` after the start, and at least half as far.
std::optional<std::uint64_t> key_frame_near(std::span<const std::uint64_t> times,
                                            std::uint64_t start_ms, std::uint64_t wanted_ms) {
  const auto aim_ms = start_ms + wanted_ms;
  const auto later = std::ranges::lower_bound(times, aim_ms);
  if (later != times.begin()) {
    const auto earlier_ms = *std::prev(later);
    if (earlier_ms >= start_ms + wanted_ms / 2 &&
        (later == times.end() || aim_ms - earlier_ms <= *later - aim_ms)) {
      return earlier_ms;
    }
  }
  return later == times.end() ? std::nullopt : std::optional(*later);
}

std::uint64_t segment_end_ms(const home::Item& item, std::uint64_t start_ms,
                             std::span<const std::uint64_t> key_frames_ms, bool needs_key_frame) {
  const auto duration_ms = item.duration_ms;
  const auto wanted_ms = needs_key_frame
                             ? home::copied_segment_ms(bitrate_kbps_of(item), start_ms == 0)
                             : short_segment_ms;
  const auto key_ms = key_frame_near(key_frames_ms, start_ms, wanted_ms);
  auto end_ms = start_ms + wanted_ms;
  if (end_ms < duration_ms && needs_key_frame) {
    end_ms = key_ms.value_or(duration_ms);
  } else if (end_ms < duration_ms && key_ms && *key_ms <= end_ms + wanted_ms * 3 / 4) {
    end_ms = *key_ms;
  }
  return end_ms + hls_remainder_min_ms > duration_ms ? duration_ms : end_ms;
}

std::string playlist_text(std::uint64_t longest_ms, int version, std::string_view entries) {
  return fmt::format(
      "#EXTM3U\n#EXT-X-VERSION:{}\n#EXT-X-PLAYLIST-TYPE:VOD\n#EXT-X-MEDIA-SEQUENCE:0\n"
      "#EXT-X-TARGETDURATION:{}\n{}#EXT-X-ENDLIST\n",
      version, std::max<std::uint64_t>((longest_ms + 500) / 1000, 1), entries);
}

std::string playlist_entry(std::uint64_t length_ms, std::string_view url) {
  return fmt::format("#EXTINF:{}.{:03},\n{}\n", length_ms / 1000, length_ms % 1000, url);
}

}  // namespace

Result<std::string> hls_playlist(const home::Item& item, const home::Rendition& rendition,
                                 std::span<const std::uint64_t> key_frames_ms,
                                 const RenditionUrl& url_of) {
  const auto duration_ms = item.duration_ms;
  if (duration_ms == 0 || duration_ms > hls_duration_max_ms) {
    return Error{ErrorCode::not_convertible,
                 "HLS needs a known duration of at most 48 hours: ask for MPEG-TS instead"};
  }
  // The frames after the key frame of an open GOP may refer to the segment before it.
  const bool is_independent = !rendition.copies_video || item.details.picture.has_closed_gops;
  std::string entries = is_independent ? "#EXT-X-INDEPENDENT-SEGMENTS\n" : "";
  const bool is_fragmented = rendition.format == home::RenditionFormat::hls_fragment;
  if (is_fragmented) {
    auto header = rendition;
    header.format = home::RenditionFormat::hls_header;
    header.start_ms = 0;
    header.length_ms = hls_header_ms;
    entries += fmt::format("#EXT-X-MAP:URI=\"{}\"\n", url_of(header));
  }
  const bool needs_key_frame = rendition.starts_at_key_frame && !key_frames_ms.empty();
  std::uint64_t longest_ms = 0;
  auto segment = rendition;
  for (segment.start_ms = 0; segment.start_ms < duration_ms;
       segment.start_ms += segment.length_ms) {
    segment.length_ms =
        segment_end_ms(item, segment.start_ms, key_frames_ms, needs_key_frame) - segment.start_ms;
    segment.starts_at_key_frame = (needs_key_frame && segment.start_ms == 0) ||
                                  std::ranges::binary_search(key_frames_ms, segment.start_ms);
    longest_ms = std::max(longest_ms, segment.length_ms);
    entries += playlist_entry(segment.length_ms, url_of(segment));
  }
  return playlist_text(longest_ms, is_fragmented ? 6 : 3, entries);
}

std::vector<std::uint64_t> hls_cuts_from(const home::Item& item, const home::Rendition& segment,
                                         std::span<const std::uint64_t> key_frames_ms) {
  constexpr int cuts_max = 4000;  // They become one argument of FFmpeg.
  const bool is_header = segment.format == home::RenditionFormat::hls_header;
  const auto own_end_ms = segment.start_ms + (is_header ? 0 : segment.length_ms);
  std::vector cuts_ms{segment.start_ms, own_end_ms};
  for (const bool needs_key_frame : {false, !key_frames_ms.empty()}) {
    auto end_ms = segment_end_ms(item, segment.start_ms, key_frames_ms, needs_key_frame);
    const bool fits =
        is_header ? needs_key_frame == (segment.starts_at_key_frame && !key_frames_ms.empty())
                  : end_ms == own_end_ms;
    for (int count = 0; fits && count < cuts_max; ++count) {
      cuts_ms.push_back(end_ms);
      if (end_ms >= item.duration_ms) {
        break;
      }
      end_ms = segment_end_ms(item, end_ms, key_frames_ms, needs_key_frame);
    }
  }
  std::ranges::sort(cuts_ms);
  cuts_ms.erase(std::unique(cuts_ms.begin(), cuts_ms.end()), cuts_ms.end());
  return cuts_ms;
}

std::string film_stamp(const home::Item& film) {
  if (film.kind != home::ItemKind::video) {
    return {};
  }
  auto facts = fmt::format("{} {}", film.size, film.duration_ms);
  for (const auto& part : film.parts) {
    facts += fmt::format(" {}", part.duration_ms);
  }
  for (const auto& sound : film.details.sounds) {
    facts += fmt::format(",{} {} {} {}", sound.file, sound.codec, sound.channels, sound.language);
  }
  return fmt::format("{:08x}", static_cast<std::uint32_t>(home::stable_hash(facts)));
}

Error film_replaced() {
  return {ErrorCode::item_changed, "the film's files have changed: ask for its playlist again"};
}

std::string hls_subtitle_playlist(std::uint64_t duration_ms, std::string_view url) {
  return playlist_text(duration_ms, 3, playlist_entry(duration_ms, url));
}

http::Response hls_response(Result<std::string> playlist) {
  if (!playlist) {
    return http::problem_of(playlist.error());
  }
  http::Response response;
  response.fields.add("content-type", std::string(hls_playlist_mime));
  response.fields.add("cache-control", "no-store");
  response.body = std::move(playlist.value());
  return response;
}

}  // namespace hearth::media
