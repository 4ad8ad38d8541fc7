#pragma once

#include "nodes/home/media/library.hpp"
#include "nodes/home/media/play_progress.hpp"
#include "nodes/home/renderer/play_queue.hpp"

#include <set>
#include <string>

namespace hearth::home {
struct SaveQueue;
}

namespace hearth::renderer {

/// ProgressRecorder saves a queue at the home, and the places and plays that `media::PlayProgress`
/// asks for. Playing never waits for it. It must live for as long as the loop runs.
class ProgressRecorder {
 public:
  ProgressRecorder(media::MediaSource& source, const NodeId& home, const PlayQueue& queue)
      : source_(source), home_(home), queue_(queue) {}

  /// Call it when there is another queue, or the queue has another starter.
  void begin_queue(const ItemId& list = {});
  /// Call it before the queue takes the list `edited`. What other people add is not saved.
  void note_edit(const TrackList& edited, bool is_by_starter);
  /// Call it when another track has become the current one, or the same one begins anew.
  void begin_track();
  /// Saves nothing during a film or photo, because the saved queue is the person's music.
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
  [[nodiscard]] media::Library library() const { return {source_, home_}; }
  Task<> send_queue(home::SaveQueue whole);
  void record(media::PlayMoment moment);
  void note_outcome(const Result<home::ItemsPage>& saved);

  media::MediaSource& source_;
  const NodeId& home_;
  const PlayQueue& queue_;
  ItemId list_;  ///< What the queue was started from.
  /// Entries that other people have added, or that the starter does not see.
  std::set<ItemId> left_out_;
  media::PlayProgress progress_;
  std::string problem_;
  Task<> saving_;  ///< Only the outcome of the latest queue counts.
};

}  // namespace hearth::renderer
