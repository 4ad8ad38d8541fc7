// What an FFmpeg that a film has taken over writes to the home.

#include "messages/base/check.hpp"
#include "nodes/home/transcode/segment_cutter.hpp"

#include <algorithm>
#include <cstdint>

namespace fuzz_segment_cutter {

using namespace hearth;

int test_one_input(const std::uint8_t* data, std::size_t size) {
  constexpr std::size_t piece_bytes = 5000;
  home::Item film;
  film.kind = home::ItemKind::video;
  film.duration_ms = 2000;
  film.details.video_codec = "h264";
  film.details.sounds = {
      {.codec = "aac", .channels = 2, .sample_rate_hz = 48'000, .aac_object_type = 2}};
  film.details.picture.key_frame_gap_ms = 1000;
  const bool is_ts = size != 0 && data[0] == 0x47;
  home::Rendition segment{
      .format = is_ts ? home::RenditionFormat::hls_segment : home::RenditionFormat::hls_fragment,
      .length_ms = 1000,
      .copies_video = true,
      .copies_audio = true,
      .starts_at_key_frame = true};
  transcode::SegmentCutter cutter(film, segment);
  segment.start_ms = 1000;
  cutter.add(segment);
  std::uint64_t taken = 0;
  for (BytesView left(data, size), piece = left; !piece.empty();
       left = left.subspan(piece.size())) {
    piece = left.first(std::min(left.size(), piece_bytes));
    if (!cutter.feed(piece)) {
      return 0;
    }
    taken += cutter.take().size();
  }
  HEARTH_CHECK(size == 0 || cutter.segments().back().end_byte == taken);
  HEARTH_CHECK(!is_ts || taken % 188 == 0);
  return 0;
}

}  // namespace fuzz_segment_cutter
