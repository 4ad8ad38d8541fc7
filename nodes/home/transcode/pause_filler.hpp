#pragma once

#include "messages/home/item.hpp"
#include "messages/home/rendition.hpp"
#include "nodes/home/transcode/segment_format.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>

namespace hearth::transcode {

/// PauseFiller puts frames of silence into the pauses of a copied sound, at which browsers stall
/// or lose step. A scan cannot find those in the middle of a large film. The frames lie on one
/// grid, so every process that meets a pause makes the same ones.
class PauseFiller {
 public:
  /// Unset if the sound is converted, or if there is no `silent_frame_for` it.
  [[nodiscard]] static std::optional<PauseFiller> make(const home::Item& item,
                                                       const home::Rendition& first);

  /// The sounds from `first_new` on have been read since the last call. Returns the added bytes.
  std::size_t fill(SampleQueues& samples, std::size_t first_new);

 private:
  PauseFiller() = default;

  void fill_until(double time_s, std::deque<Sample>& sounds);
  void append(Sample sound, std::deque<Sample>& sounds);

  Sample silence_;
  double frame_s_ = 0;
  std::optional<double> end_s_;   ///< Of the sound so far. Unset before a film's first frame.
  bool is_in_pause_ = false;      ///< The last frame is `silence_`.
  std::size_t added_frames_ = 0;  ///< In this call of `fill`.
};

}  // namespace hearth::transcode
