#pragma once

#include "nodes/home/media/media_source.hpp"
#include "nodes/home/renderer/play_queue.hpp"

#include <string>

namespace hearth::renderer {

/// ProgressRecorder saves a queue, positions and play counts at the home. Playing never waits for
/// it. It must live for as long as the loop runs.
class ProgressRecorder {
 public:
  ProgressRecorder(media::MediaSource& source, const NodeId& home, const PlayQueue& queue)
      : source_(source), home_(home), queue_(queue) {}

  void save_queue();
  void save_position();
  /// Saves the position if it has moved by 10 s.
  void save_position_if_due();
  /// The track is left for another. Only a long one, such as a film, keeps its position.
  void leave_track();
  /// Playing ends before the track does. A film in its last tenth counts as watched.
  void stop_track();
  void count_play();
  /// Another track begins, and what is saved of this one stays.
  void reset() { saved_position_ = {}; }

  /// Why the last change was not saved. Empty if it was.
  [[nodiscard]] const std::string& problem() const { return problem_; }

 private:
  [[nodiscard]] bool is_in_credits() const;
  void set_position(Millis position);
  void record(const home::ChangePersonal& change);

  media::MediaSource& source_;
  const NodeId& home_;
  const PlayQueue& queue_;
  Millis saved_position_{};
  std::string problem_;
};

}  // namespace hearth::renderer
