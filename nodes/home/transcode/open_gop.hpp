#pragma once

#include "messages/base/types.hpp"
#include "nodes/home/transcode/segment_format.hpp"

#include <cstdint>
#include <deque>
#include <map>
#include <optional>

namespace hearth::transcode {

/// GopCloser makes each segment of a copied H.264 picture begin with an IDR frame.
///
/// The key frame of an open GOP is followed by leading pictures, which are shown before it and need
/// both it and the GOP before. A strict decoder, such as Chromium's, fails if it begins there. So
/// `split` puts them into the earlier segment, behind a copy of the key frame, and `rewrite` turns
/// the key frame into an IDR frame and numbers the later pictures from it. No pixel changes.
/// As for the planner, every key frame that is no IDR frame opens a GOP. It is left alone only if
/// it cannot become one: it is a field or no I frame, or its recovery point lies further on.
class GopCloser {
 public:
  struct Sequence {
    unsigned frame_num_bits = 0;
    unsigned order_bits = 0;  ///< Zero: slices state no picture order count.
    bool may_have_fields = false;
    bool has_chroma = true;
  };
  struct Picture {
    bool is_cabac = false;
    bool has_bottom_order = false;
    std::uint32_t references[2] = {};  ///< The usual length of each list.
    bool has_weights[2] = {};          ///< In P slices and in B slices.
    bool has_deblocking = false;
  };
  /// The key frame that has become an IDR frame, and how far the pictures have got from it.
  struct Origin {
    std::uint32_t order = 0;      ///< Its picture order count in the film.
    std::uint32_t frame_num = 0;  ///< Of the latest picture, in the film.
    std::uint32_t steps = 0;      ///< By which `frame_num` has risen.
    std::uint32_t leading = 0;    ///< So many of the steps were leading pictures.
    bool is_reset = false;        ///< The latest picture makes the film itself count anew.
  };

  /// `mp4_header` is the initialization section. Without one, samples are in Annex B format.
  explicit GopCloser(BytesView mp4_header);

  /// Prepares a cut before the key frame at index `key`, and returns that frame's new index.
  /// Unset: its leading pictures may not all have come yet.
  [[nodiscard]] std::optional<std::size_t> split(std::deque<Sample>& pictures, std::size_t key,
                                                 bool has_ended) const;
  /// Takes the segments' pictures in decoding order. An open GOP inside a segment loses the marks
  /// of a key frame, so that no player begins there.
  void rewrite(Sample& picture, bool begins_segment);

 private:
  void note_parameters(BytesView unit);
  [[nodiscard]] bool opens_gop(const Sample& picture) const;
  void hide_key_frame(Sample& picture) const;
  /// Unset if the slice is not understood.
  [[nodiscard]] std::optional<Bytes> renumbered(BytesView unit, bool becomes_idr);

  bool is_annex_b_;
  std::optional<Sequence> sequence_;
  Bytes sequence_unit_;                        ///< From which `sequence_` was read.
  std::map<std::uint32_t, Picture> pictures_;  ///< By their id.
  std::optional<Origin> origin_;               ///< Unset while the film's own numbers hold.
};

}  // namespace hearth::transcode
