#pragma once

#include "nodes/home/media/track_collector.hpp"
#include "nodes/home/renderer/change_watch.hpp"
#include "nodes/home/renderer/device.hpp"
#include "nodes/home/renderer/former_queues.hpp"
#include "nodes/home/renderer/order_guard.hpp"
#include "nodes/home/renderer/play_request.hpp"
#include "nodes/home/renderer/player_errors.hpp"
#include "nodes/home/renderer/progress_recorder.hpp"
#include "nodes/home/renderer/start_watch.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace hearth::renderer {

/// When a player pauses by itself. The default value is never.
struct Sleep {
  std::optional<Instant> at = {};
  bool is_after_track = false;
  bool is_after_chapter = false;  ///< Only with `is_after_track`, which ends the last chapter.
};

/// Who asks for Previous. Only a key restarts a track without chapters, because the route and the
/// command have promised the previous track to scripts, which do not know the position.
enum class PreviousBy : std::uint8_t { key, request };

/// Player plays the queue of one output, in the scope of whoever started that queue.
///
/// Each command begins with a poll, so it fails early if the renderer has gone, and leaves alone
/// what somebody else has started. A command that starts a track replies when one has begun.
/// Use it on the loop's thread, and destroy it when `source` owes it no reply.
///
/// A command takes a callback, because its reply may come before its work has ended, or long after.
/// The work is a task of `commands_`, which runs one at a time. While such a task waits, only the
/// collector, `hand_over` and the reply to a refused `halt` can change the queue or its starter.
///
/// The commands are in player.cpp, and the way from one track to the next is in player_tracks.cpp.
class Player final {
 public:
  Player(http::EventLoop& loop, ListenerSource& source, Device& device);

  /// Replaces the queue, whoever started it. Error: `item_changed` for a stale revision.
  void play(PlayRequest request, const Done& done);
  /// Makes `listener` the starter of a queue that has stopped, finished or failed, so that nobody
  /// plays it again in another's scope. One that plays or is paused stays with its starter.
  void hand_over(const Listener& listener);
  /// Calls `give`, whose command is then an order of `sender`. It fails with `not_allowed` if it
  /// would make an entry play that they may not see.
  void on_behalf_of(const Listener& sender, const std::function<void()>& give);
  /// Playing is interrupted only if another track becomes the current one.
  /// Errors: `item_changed` unless the queue has this revision, and those of `TrackList::edited`.
  void edit(std::uint32_t revision, const ListEdit& change, const Done& done);
  void refresh(const Done& done);
  void pause(const Done& done);
  /// Also continues after a halt, a failure or a takeover.
  void resume(const Done& done);
  /// These two follow `media::next_place` and `media::previous_place`.
  void next(const Done& done);
  void previous(PreviousBy asker, const Done& done);
  /// Stops, and keeps the queue. The URLs die even if the renderer does not answer.
  void halt(const Done& done);
  /// Like `halt`, but it empties the queue, so that no key of the device can go on with it.
  void stop(const Done& done);
  /// The output has ended for good. Halts, and tells those who await a change that it has gone.
  void close();
  void seek(Millis position, const Done& done);
  /// Changes the wishes that are not empty, and continues the current track with them. The home
  /// remembers them for whoever has chosen them.
  void choose_tracks(const TrackWishes& wishes, const Done& done);
  void set_sleep(const Sleep& sleep, const Done& done);
  /// The size stays with the output, and the delay ends with the queue.
  void set_subtitle_style(const SubtitleStyle& style, const Done& done);
  /// Sets the volume if a level is given, and replies with the level that the renderer reports.
  void volume(std::optional<unsigned> level, const media::Reply<unsigned>& reply);

  /// Somebody has given an order or pressed a key, and so is awake.
  void note_touch() { untouched_episodes_ = 0; }
  /// The device has news.
  void poll_soon() { commands_.poll_soon(); }
  /// As `ChangeWatch::wait`. The device is polled more often meanwhile.
  void await_change(std::uint32_t known_version, std::function<void()> answer);
  /// Numbers the present state. It first answers those who await a change that has happened.
  [[nodiscard]] std::uint32_t version();

  [[nodiscard]] const Renderer& renderer() const { return remote_.description(); }
  [[nodiscard]] const PlayQueue& queue() const { return queue_; }
  /// Where the current track is at this moment.
  [[nodiscard]] Millis position() const;
  /// What the renderer was given for the current track.
  [[nodiscard]] const dlna::Offer& offer() const { return offer_; }
  [[nodiscard]] const NodeId& home_id() const { return home_; }
  /// Who started the queue.
  [[nodiscard]] const Listener& listener() const { return source_.listener(); }
  [[nodiscard]] const ListenerSource& source() const { return source_; }
  [[nodiscard]] FormerQueues& former_queues() { return former_queues_; }
  [[nodiscard]] const Sleep& sleep_timer() const { return sleep_; }
  /// Several episodes have ended untouched, so the present one waits in a pause.
  [[nodiscard]] bool asks_if_watching() const;
  /// Null unless the output is a screen.
  [[nodiscard]] const SubtitleStyle* subtitle_style() const {
    return remote_.draws_overlay() ? &style_ : nullptr;
  }
  /// What would continue the queue that `stop` has emptied.
  [[nodiscard]] const std::optional<PlayRequest>& stopped_queue() const { return stopped_; }
  [[nodiscard]] bool is_collecting() const { return collecting_.is_pending(); }
  /// Whether the device did not answer the last poll.
  [[nodiscard]] bool is_gone() const { return is_gone_; }
  /// What went wrong last with this queue. Empty if nothing did.
  [[nodiscard]] std::string problem() const;

 private:
  using Work = CommandQueue::Work;
  using Described = Result<home::Item>;

  /// What lists the tracks of a queue, in the scope of its starter.
  struct Collection {
    std::shared_ptr<media::MediaSource> source;
    std::unique_ptr<media::TrackCollector> collector = {};  ///< Null if no track is left to list.
  };

  void submit_for_queue(const Done& done, Work work);
  Task<> run_on_queue(const Work& work);
  Task<> run_play(PlayRequest request);
  Task<> run_edit(std::uint32_t revision, const ListEdit& change);
  Task<> run_pause();
  Task<> run_resume();
  Task<> run_next();
  Task<> run_seek(Millis position);
  Task<> run_choose_tracks(const TrackWishes& wishes);
  Task<> replace_queue(const PlayRequest& request, const media::TrackBatch& batch, Collection rest);
  Task<> collect(Collection rest);
  Task<> change_track(const TrackList& list, bool must_play);
  void empty_queue();

  Task<> poll();
  [[nodiscard]] std::optional<Millis> on_idle();
  Task<> react(const Observation& seen);
  void sleep_if_chapter_ended(Millis from, Millis elapsed);
  [[nodiscard]] unsigned untouched_after_track() const;
  Task<> seek_as_due(const Observation& seen);
  [[nodiscard]] ItemId gapless_next() const;
  Task<> announce_next();
  Task<> review_next();
  Task<> recover(bool is_unfetched);
  [[nodiscard]] bool waits_for_home(const Described& answer);
  Task<> advance();

  [[nodiscard]] bool holds_slide() const;
  Task<home::Item> ask_home(const ItemId& id);
  Task<> jump(std::size_t index, std::optional<Millis> start, bool stays_paused = false);
  Task<> enter(std::size_t index, const Described& item, std::optional<Millis> start);
  Task<dlna::Offer> make_offer(const TrackList& list, const home::Item& item, Millis start);
  Task<> load();
  Task<> start_device();
  Task<> skip(const Error& why);
  Task<> stop_device();
  Task<> stop_as(PlayState state);
  void release(PlayState state);
  void fail(const Error& why);

  http::EventLoop& loop_;
  ListenerSource& source_;
  Device& remote_;
  CommandQueue commands_;
  StartWatch starts_;
  ChangeWatch changes_;
  NodeId home_;
  PlayQueue queue_;
  ProgressRecorder recorder_{source_, home_, queue_};
  OrderGuard guard_{source_, home_, queue_};
  FormerQueues former_queues_{source_, queue_};
  std::shared_ptr<const Listener> sender_;  ///< Set only during `on_behalf_of`.
  std::optional<PlayRequest> stopped_;
  TrackWishes wishes_;
  dlna::Offer offer_;
  Sleep sleep_;
  SubtitleStyle style_;
  std::string problem_;
  unsigned skipped_in_a_row_ = 0;
  unsigned untouched_episodes_ = 0;  ///< That have ended in a row since the last touch.
  bool loads_paused_ = false;        ///< The track that is loaded next waits for `resume`.
  bool is_gone_ = false;
  Instant answered_at_;
  std::optional<Instant> outage_since_;  ///< Set while a track waits for the home.
  Task<> collecting_;
};

}  // namespace hearth::renderer
