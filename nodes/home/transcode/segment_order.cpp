#include "nodes/home/transcode/segment_order.hpp"

#include "actors/access/hidden_place.hpp"
#include "nodes/home/media/encoding.hpp"
#include "nodes/home/transcode/ffmpeg_input.hpp"

#include <algorithm>

namespace hearth::transcode {

namespace {

constexpr Millis player_delay_max{8000};
/// Each change of a broadcast's channels costs FFmpeg memory for the whole time since it began.
constexpr std::uint64_t broadcast_run_max_ms = 600'000;

bool is_header(const home::Rendition& rendition) {
  return rendition.format == home::RenditionFormat::hls_header;
}

/// What is left of a segment's rendition without its place in the film.
home::Rendition variant_of(const home::Item& item, home::Rendition segment) {
  segment.copies_video = media::encoding_of(item, segment).copies_video;
  segment.format = is_header(segment) ? home::RenditionFormat::hls_fragment : segment.format;
  segment.start_ms = 0;
  segment.length_ms = 0;
  segment.starts_at_key_frame = false;
  return segment;
}

}  // namespace

bool is_same_playing(const Request& one, const Request& other) {
  return one.listener == other.listener && one.item.id == other.item.id &&
         one.item.version == other.item.version && one.item.duration_ms == other.item.duration_ms &&
         home::is_withheld(one.item) == home::is_withheld(other.item) &&
         one.rendition.is_background == other.rendition.is_background;
}

bool is_next_segment(const Request& first, const home::Rendition& last, const Request& next) {
  return is_same_playing(first, next) && !is_header(next.rendition) &&
         next.rendition.start_ms == last.start_ms + (is_header(last) ? 0 : last.length_ms) &&
         variant_of(first.item, last) == variant_of(next.item, next.rendition);
}

bool can_cut(const Request& first, const home::Rendition& next) {
  const auto end_ms = next.start_ms + next.length_ms;
  if (is_mpeg_stream(first.item) && end_ms > first.rendition.start_ms + broadcast_run_max_ms) {
    return false;
  }
  const auto encoding = media::encoding_of(first.item, next);
  return !encoding.has_video || encoding.copies_video ||
         std::ranges::binary_search(first.cuts_ms, end_ms);
}

bool is_small_segment(const home::Item& item, const home::Rendition& segment) {
  return media::bitrate_kbps_of(item) * segment.length_ms / 8 <= held_bytes_max / 3;
}

Millis wait_after_segment(const home::Item& item, const home::Rendition& segment) {
  return !is_header(segment) && segment.start_ms + segment.length_ms >= item.duration_ms
             ? Millis{0}
             : Millis(static_cast<std::int64_t>(segment.length_ms)) + player_delay_max;
}

}  // namespace hearth::transcode
