#pragma once

#include "messages/base/types.hpp"
#include "messages/home/rendition.hpp"

#include <cstdint>

namespace hearth::transcode {

/// FFmpeg writes fragmented MP4 as one file, but HLS serves its header and its fragments apart.
/// Mp4Part splits FFmpeg's output at the first "moof" box. Other formats pass through unchanged.
class Mp4Part {
 public:
  explicit Mp4Part(home::RenditionFormat format);

  /// Takes the next bytes of the output, and returns those that belong to the rendition.
  [[nodiscard]] Bytes filter(BytesView output);

 private:
  bool keeps_header_;
  bool is_in_header_;
  Bytes box_start_;  ///< The size and type of the next box, while they are incomplete.
  std::uint64_t box_bytes_left_ = 0;
};

}  // namespace hearth::transcode
