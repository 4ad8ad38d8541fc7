#pragma once

#include "messages/base/result.hpp"
#include "messages/home/rendition.hpp"
#include "nodes/home/transcode/open_gop.hpp"
#include "nodes/home/transcode/pause_filler.hpp"
#include "nodes/home/transcode/segment_format.hpp"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace hearth::transcode {

/// SegmentCutter cuts the output of one FFmpeg process into consecutive HLS segments, which it
/// returns as one sequence of bytes. A sample's time alone decides which segment gets it, so the
/// segments of different processes fit together. Each `add` is followed by a call of `take`.
class SegmentCutter {
 public:
  struct Segment {
    home::Rendition rendition;
    std::optional<std::uint64_t> end_byte = {};  ///< Set when it is complete.
  };

  SegmentCutter(const home::Item& item, const home::Rendition& first);

  /// `next` begins where the last segment ends. The first segment of a film may follow its header.
  void add(const home::Rendition& next) { segments_.push_back({next}); }
  /// Takes FFmpeg's next bytes. An empty view says that it has finished without a fault.
  /// Errors: `not_convertible`.
  [[nodiscard]] Result<void> feed(BytesView output);
  /// The bytes of the segments that have become known since the last call.
  [[nodiscard]] Bytes take();

  [[nodiscard]] const std::vector<Segment>& segments() const { return segments_; }
  /// Until the segments before it are complete, this is the number of bytes so far.
  [[nodiscard]] std::uint64_t first_byte(std::size_t segment) const;

 private:
  /// Returns whether the segment is complete.
  [[nodiscard]] bool cut(const home::Rendition& segment, Bytes& to);
  /// The number of waiting pictures before the cut at `time_ms`, and whether no more can come.
  [[nodiscard]] std::pair<std::size_t, bool> pictures_before(std::optional<std::int64_t> time_ms);
  void drop_before(std::int64_t start_ms);
  void write(std::size_t pictures, std::size_t sounds, bool is_last, Bytes& to);

  std::uint64_t duration_ms_;
  bool has_picture_;
  bool has_sound_;
  std::int64_t key_slack_ms_;  ///< How long before a segment's start its key frame may be.
  std::unique_ptr<SegmentFormat> format_;
  bool copies_h264_;
  std::optional<GopCloser> closer_;  ///< From the first picture of such a copy on.
  std::optional<PauseFiller> filler_;
  SampleQueues samples_;
  std::vector<Segment> segments_;
  std::size_t current_ = 0;    ///< The first segment that is not complete.
  std::uint32_t batches_ = 0;  ///< Written of that segment.
  std::uint64_t taken_bytes_ = 0;
  std::uint64_t unused_bytes_ = 0;  ///< Fed since a sample was last written or dropped.
  bool has_key_frame_ = false;
  bool has_written_picture_ = false;  ///< Of the current segment.
  bool has_ended_ = false;
};

}  // namespace hearth::transcode
