#pragma once

#include "nodes/home/renderer/device.hpp"
#include "nodes/home/renderer/progress_recorder.hpp"
#include "nodes/home/renderer/start_watch.hpp"
#include "nodes/home/renderer/track_collector.hpp"

#include <memory>
#include <optional>
#include <string>

namespace hearth::renderer {

/// Player plays a queue on one device.
///
/// Each command begins with a poll, so it fails early if the renderer has gone, and leaves alone
/// what somebody else has started. A command that starts a track replies when one has begun.
/// Use it on the loop's thread, and destroy it when `source` owes it no reply.
class Player final {
 public:
  Player(http::EventLoop& loop, media::MediaSource& source, Device& device);

  /// Replaces the queue.
  void play(const PlayRequest& request, const Done& done);
  void refresh(const Done& done);
  void pause(const Done& done);
  /// Also continues after a stop, a failure or a takeover.
  void resume(const Done& done);
  void next(const Done& done);
  void previous(const Done& done);
  /// The URLs die even if the renderer does not answer.
  void stop(const Done& done);
  void seek(Millis position, const Done& done);
  /// Changes the wishes that are not empty, and continues the current track with them.
  void choose_tracks(const TrackWishes& wishes, const Done& done);
  /// Sets the volume if a level is given, and replies with the level that the renderer reports.
  void volume(std::optional<unsigned> level, const media::Reply<unsigned>& reply);

  [[nodiscard]] const Renderer& renderer() const { return remote_.description(); }
  [[nodiscard]] const PlayQueue& queue() const { return queue_; }
  /// What the renderer was given for the current track.
  [[nodiscard]] const dlna::Offer& offer() const { return offer_; }
  [[nodiscard]] const NodeId& home_id() const { return home_; }
  [[nodiscard]] bool is_collecting() const { return collector_ != nullptr; }
  /// What went wrong last with this queue. Empty if nothing did.
  [[nodiscard]] std::string problem() const;

 private:
  using Work = CommandQueue::Work;

  void submit_for_queue(const Done& done, Work work);
  void poll(const Done& done);
  [[nodiscard]] std::optional<Millis> on_idle();
  void react(const Observation& seen, const Done& done);
  void announce_next(const Done& done);
  void recover(bool is_unfetched, const Done& done);
  [[nodiscard]] bool waits_for_home(const Result<void>& answer);
  void advance(const Done& done);

  void replace_queue(const PlayRequest& request, const TrackBatch& batch, const Done& done);
  void collect_more();
  void ask_home(std::size_t index, const Done& done);
  void jump(std::size_t index, Millis start, const Done& done);
  void load(std::size_t index, Millis start, const Done& done);
  void skip(const Error& why, const Done& done);
  void stop_as(PlayState state, const Done& done);
  void release(PlayState state);
  void fail(const Error& why);

  http::EventLoop& loop_;
  media::MediaSource& source_;
  Device& remote_;
  CommandQueue commands_;
  StartWatch starts_;
  NodeId home_;
  PlayQueue queue_;
  ProgressRecorder recorder_{source_, home_, queue_};
  std::shared_ptr<TrackCollector> incoming_;  ///< Of a queue that has yet to replace `queue_`.
  std::shared_ptr<TrackCollector> collector_;
  TrackWishes wishes_;
  dlna::Offer offer_;
  std::string problem_;
  unsigned skipped_in_a_row_ = 0;
  Instant answered_at_;
  std::optional<Instant> outage_since_;  ///< Set while a track waits for the home.
};

}  // namespace hearth::renderer
