#include "nodes/home/media/key_frames.hpp"

#include "nodes/home/media/encoding.hpp"
#include "nodes/home/media/whole_fetch.hpp"

#include <algorithm>
#include <iterator>
#include <sstream>
#include <string>
#include <utility>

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

void fetch_key_frames(MediaSource& source, const NodeId& home, const home::Item& film,
                      Reply<std::vector<std::uint64_t>> reply) {
  if (film.details.picture.key_frame_gap_ms == 0) {
    reply(std::vector<std::uint64_t>{});
    return;
  }
  Fetch fetch{home, film.id, home::StreamPart::media, {}};
  fetch.rendition.format = home::RenditionFormat::key_frames;
  fetch_whole(
      source, fetch,
      [done = std::move(reply), end_ms = film.duration_ms](const Result<std::string>& text) {
        if (text) {
          done(key_frames_in(text.value(), end_ms));
        } else {
          done(text.error());
        }
      });
}

void find_true_start(MediaSource& source, const NodeId& home, const home::Item& item,
                     const home::Rendition& rendition, std::function<void(std::uint64_t)> reply) {
  const auto start_ms = rendition.start_ms;
  if (start_ms == 0 || !encoding_of(item, rendition).copies_video) {
    reply(start_ms);
    return;
  }
  const auto choose = [done = std::move(reply),
                       start_ms](const Result<std::vector<std::uint64_t>>& times) {
    if (!times || times.value().empty()) {
      done(start_ms);
      return;
    }
    const auto later = std::ranges::upper_bound(times.value(), start_ms + unnoticed_ms);
    done(later == times.value().begin() ? 0 : *std::prev(later));
  };
  fetch_key_frames(source, home, item, choose);
}

void start_exactly(MediaSource& source, const NodeId& home, const home::Item& item,
                   home::Rendition rendition, std::function<void(const home::Rendition&)> reply) {
  if (rendition.start_ms == 0 || rendition.format != home::RenditionFormat::mpegts) {
    reply(rendition);
    return;
  }
  // Without known key frames, a copy would begin wherever the seek lands.
  rendition.copies_video &= item.details.picture.key_frame_gap_ms != 0;
  find_true_start(source, home, item, rendition,
                  [rendition, done = std::move(reply)](std::uint64_t start_ms) mutable {
                    rendition.copies_video &= start_ms + unnoticed_ms >= rendition.start_ms;
                    done(rendition);
                  });
}

}  // namespace hearth::media
