#pragma once

#include "nodes/home/media/media_source.hpp"
#include "nodes/home/renderer/play_queue.hpp"

#include <string>

namespace hearth::renderer {

/// ProgressRecorder saves a queue at the home, and the places and plays that `media::progress_rule`
/// asks for. Playing never waits for it. It must live for as long as the loop runs.
class ProgressRecorder {
 public:
  ProgressRecorder(media::MediaSource& source, const NodeId& home, const PlayQueue& queue)
      : source_(source), home_(home), queue_(queue) {}

  /// Call it when another track has become the current one, or the same one begins anew.
  void begin_track();
  void save_queue();
  /// Saves what the present position means for the track: a place, a play, or nothing.
  void save_position();
  /// Likewise, but a place only if it has moved by 10 s.
  void save_position_if_due();
  /// The track has played to its end.
  void finish_track();

  /// Why the last change was not saved. Empty if it was.
  [[nodiscard]] const std::string& problem() const { return problem_; }

 private:
  void save_if_moved_by(Millis step);
  void count_play();
  void record(const home::ChangePersonal& change);

  media::MediaSource& source_;
  const NodeId& home_;
  const PlayQueue& queue_;
  Millis saved_position_{};
  bool has_place_ = false;
  bool is_counted_ = false;
  std::string problem_;
};

}  // namespace hearth::renderer
