#include "nodes/home/transcode/mp4_part.hpp"

#include <algorithm>
#include <cstddef>
#include <string_view>

namespace hearth::transcode {

Mp4Part::Mp4Part(home::RenditionFormat format)
    : keeps_header_(format == home::RenditionFormat::hls_header),
      is_in_header_(keeps_header_ || format == home::RenditionFormat::hls_fragment) {}

Bytes Mp4Part::filter(BytesView output) {
  constexpr std::size_t box_start_bytes = 8;
  Bytes kept;
  const auto pass = [this, &kept](BytesView part) {
    if (is_in_header_ == keeps_header_) {
      kept.insert(kept.end(), part.begin(), part.end());
    }
  };
  while (is_in_header_ && !output.empty()) {
    if (box_bytes_left_ != 0) {
      const auto body = output.first(std::min<std::uint64_t>(box_bytes_left_, output.size()));
      pass(body);
      box_bytes_left_ -= body.size();
      output = output.subspan(body.size());
      continue;
    }
    box_start_.push_back(output.front());
    output = output.subspan(1);
    if (box_start_.size() == box_start_bytes) {
      std::uint64_t size = 0;
      for (const auto byte : BytesView(box_start_).first(4)) {
        size = size << 8U | byte;
      }
      box_bytes_left_ = size - std::min<std::uint64_t>(size, box_start_bytes);
      is_in_header_ = !std::ranges::equal(BytesView(box_start_).last(4), std::string_view("moof"));
      pass(box_start_);
      box_start_.clear();
    }
  }
  pass(output);
  return kept;
}

}  // namespace hearth::transcode
