#include "nodes/home/media/key_frames.hpp"

#include "nodes/home/media/encoding.hpp"
#include "nodes/home/media/whole_fetch.hpp"

#include <algorithm>
#include <iterator>
#include <sstream>
#include <string>

namespace hearth::media {

namespace {

constexpr std::uint64_t unnoticed_ms = 50;

}  // namespace

std::vector<std::uint64_t> key_frames_in(const std::string& text, std::uint64_t duration_ms) {
  std::vector<std::uint64_t> times;
  std::istringstream lines(text);
  for (std::uint64_t time_ms = 0; lines >> time_ms;) {
    if (time_ms < duration_ms && (times.empty() || time_ms > times.back())) {
      times.push_back(time_ms);
    }
  }
  return times;
}

Task<std::vector<std::uint64_t>> fetch_key_frames(Library library, const home::Item& item) {
  if (item.details.picture.key_frame_gap_ms == 0) {
    co_return std::vector<std::uint64_t>{};
  }
  Fetch fetch{library.home(), item.id, home::StreamPart::media, {}};
  fetch.rendition.format = home::RenditionFormat::key_frames;
  const auto end_ms = item.duration_ms;
  co_return key_frames_in(co_await fetch_whole(library.source(), fetch), end_ms);
}

Task<std::uint64_t> find_true_start(Library library, const home::Item& item,
                                    home::Rendition rendition) {
  if (rendition.start_ms == 0 || !encoding_of(item, rendition).copies_video) {
    co_return rendition.start_ms;
  }
  const auto times = co_await fetch_key_frames(library, item).result();
  if (!times || times.value().empty()) {
    co_return rendition.start_ms;
  }
  const auto later = std::ranges::upper_bound(times.value(), rendition.start_ms + unnoticed_ms);
  co_return later == times.value().begin() ? 0 : *std::prev(later);
}

Task<home::Rendition> start_exactly(Library library, const home::Item& item,
                                    home::Rendition rendition) {
  if (rendition.start_ms != 0 && rendition.format == home::RenditionFormat::mpegts) {
    // Without known key frames, a copy would begin wherever the seek lands.
    rendition.copies_video &= item.details.picture.key_frame_gap_ms != 0;
    const auto start_ms = co_await find_true_start(library, item, rendition);
    rendition.copies_video &= start_ms + unnoticed_ms >= rendition.start_ms;
  }
  co_return rendition;
}

}  // namespace hearth::media
