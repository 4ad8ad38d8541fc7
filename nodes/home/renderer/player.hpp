#pragma once

#include "nodes/home/dlna/media_server.hpp"
#include "nodes/home/renderer/play_queue.hpp"
#include "nodes/home/renderer/progress_recorder.hpp"
#include "nodes/home/renderer/remote_control.hpp"
#include "nodes/home/renderer/track_collector.hpp"

#include <deque>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace hearth::renderer {

struct PlayerContext {
  http::EventLoop& loop;
  dlna::GlibThread& glib;
  media::MediaSource& source;
  std::filesystem::path profiles_file;
};

/// Player plays a queue on one renderer. While it does, an unannounced server gives that renderer
/// the tracks that it was sent, and nothing else.
///
/// Commands run one at a time, because overlapping actions crash some TVs. Each begins with a poll,
/// so it fails early if the renderer has gone, and leaves alone what somebody else has started.
/// Use it on the loop's thread, and destroy it after the loop has stopped.
class Player final {
 public:
  Player(const PlayerContext& context, ControlPoint& control)
      : context_(context), remote_(context.loop, control) {}

  /// Replaces the queue, and replies when the renderer has accepted the first track.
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
  /// Sets the volume if a level is given, and replies with the level that the renderer reports.
  void volume(std::optional<unsigned> level, const media::Reply<unsigned>& reply);

  void set_renderer(const Renderer& found) { remote_.set_target(found); }
  [[nodiscard]] const Renderer& renderer() const { return remote_.target(); }
  [[nodiscard]] const PlayQueue& queue() const { return queue_; }
  [[nodiscard]] const NodeId& home_id() const { return home_; }
  [[nodiscard]] bool is_collecting() const { return collector_ != nullptr; }
  /// What went wrong last with this queue. Empty if nothing did.
  [[nodiscard]] const std::string& problem() const {
    return problem_.empty() ? recorder_.problem() : problem_;
  }

 private:
  using Work = std::function<void(const Done&)>;
  struct Command {
    Work work;
    Done done;
    bool is_poll = false;  ///< Nobody waits for it.
  };

  void submit(const Done& done, Work work);
  void submit_for_queue(const Done& done, Work work);
  void run_next();
  void on_poll(const Result<Observation>& seen);
  void react(Verdict verdict, const Done& done);
  void advance(const Done& done);

  void replace_queue(const NodeId& home, const TrackBatch& batch, const Done& done);
  void collect_more();
  void ask_home(std::size_t index, const Done& done);
  void jump(std::size_t index, Millis start, const Done& done);
  void load(std::size_t index, Millis start, const Done& done);
  [[nodiscard]] Result<dlna::Offer> offer_current();
  void skip(const Error& why, const Done& done);
  void stop_as(PlayState state, const Done& done);
  void release(PlayState state);
  void fail(const Error& why);

  const PlayerContext& context_;
  RemoteControl remote_;
  NodeId home_;
  PlayQueue queue_;
  ProgressRecorder recorder_{context_.source, home_, queue_};
  std::shared_ptr<TrackCollector> incoming_;  ///< Of a queue that has yet to replace `queue_`.
  std::shared_ptr<TrackCollector> collector_;
  std::unique_ptr<dlna::MediaServer> server_;
  std::string sink_;
  std::string problem_;
  unsigned skipped_in_a_row_ = 0;
  Instant answered_at_;
  std::optional<Instant> outage_since_;  ///< Set while the next track waits for the home.
  std::deque<Command> commands_;         ///< The first one is running.
  std::shared_ptr<void> poll_timer_;
};

}  // namespace hearth::renderer
