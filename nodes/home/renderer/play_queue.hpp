#pragma once

#include "messages/base/types.hpp"
#include "messages/home/item.hpp"
#include "nodes/home/renderer/track_list.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace hearth::renderer {

enum class PlayState : std::uint8_t {
  idle,
  starting,
  playing,
  paused,
  stopped,
  finished,
  taken_over,
  failed
};

enum class Transport : std::uint8_t { stopped, transitioning, playing, paused };

/// What a renderer answers to one poll. Zero or empty means that it did not say.
struct Observation {
  Transport transport = Transport::stopped;
  std::string uri = {};
  Millis position = {};
  Millis duration = {};
  bool has_error = false;
  bool is_unfetched = false;  ///< The renderer has not asked for the current track's bytes.
  Millis age = {};  ///< So much of `position` is only an estimate since the device's last word.
};

/// What an observation means for the current track.
enum class Verdict : std::uint8_t {
  continues,
  seek_due,  ///< The renderer is now ready to seek to `position`.
  play_due,  ///< It has accepted Play, but stays stopped.
  next_due,  ///< It can now be told the next track.
  ended,
  moved_on,    ///< It plays the next track by itself. Call `move_on`.
  unplayable,  ///< It never started, or the renderer reported an error.
  stalled,
  stopped,  ///< Somebody stopped it at the device.
  taken_over,
};

/// PlayQueue holds the list for one renderer, and infers from polls what became of the current
/// track. AVTransport reports STOPPED before a track starts, at its end, and when somebody stops
/// it. Only the position and the time tell these apart. The type is pure.
///
/// For each track, call `select`, then `loaded` when the renderer has accepted it, and then
/// `observe` for as long as `is_loaded`.
class PlayQueue {
 public:
  explicit PlayQueue(std::uint32_t revision = 0) : revision_(revision) {}

  /// Begins another queue, or with an empty list none.
  void reset(TrackList list);
  /// Changes the list around the current track. If that has gone, call `select` next.
  void set_list(TrackList list);
  void append(const std::vector<home::Item>& more);
  /// `item` describes the entry at `index`.
  void select(std::size_t index, home::Item item, Millis start);
  /// A transcode begins at the selected start. A file begins at zero and needs a seek.
  void loaded(const std::string& url, bool is_transcoded, Instant now);
  [[nodiscard]] Verdict observe(Observation seen, Instant now);
  /// The renderer has accepted this URL of the next track.
  void next_loaded(const home::Item& item, const std::string& url, bool is_transcoded);
  /// What follows has changed, so `next_due` may come again. The old URL is still recognised,
  /// because the renderer may not let go of it.
  void reconsider_next() { track_.was_next_due = false; }
  /// The track that the renderer was told to play next. Zero: none.
  [[nodiscard]] ItemId announced() const { return track_.next_url.empty() ? ItemId{} : next_.id; }
  /// Makes the announced track the current one, at `index`, as `select` and `loaded` would.
  void move_on(std::size_t index, const Observation& seen, Instant now);

  /// The renderer has accepted Pause, or Play after it.
  void set_paused(bool is_paused, Instant now);
  /// The renderer has accepted Seek.
  void sought(Millis target, Instant now);
  /// Keeps a seek for later if the renderer is paused or still opens the track. True if so.
  [[nodiscard]] bool defer_seek(Millis target, Instant now);
  /// The renderer no longer holds the track. The position is kept.
  void unload(PlayState state);
  /// The renderer does not answer. The position goes back to the last one that it has stated.
  void lose_contact();

  /// Polls are frequent only around the start and the end of a track.
  [[nodiscard]] Millis poll_delay() const;
  /// As of the last observation, and `ahead` of that if the track is running.
  [[nodiscard]] Millis position(Millis ahead = {}) const;
  [[nodiscard]] Instant observed_at() const { return track_.observed_at; }
  /// Of the current track. Zero if it is unknown.
  [[nodiscard]] Millis duration() const { return track_.duration; }
  [[nodiscard]] PlayState state() const { return state_; }
  /// Whether there is evidence that the current track has really been played.
  [[nodiscard]] bool has_begun() const;
  /// Whether the current track is in its last seconds, in which the next one is announced.
  [[nodiscard]] bool is_ending() const;
  [[nodiscard]] bool has_paused_long(Instant now) const;
  [[nodiscard]] bool is_loaded() const { return !track_.path.empty(); }
  [[nodiscard]] bool is_transcoded() const { return track_.is_transcoded; }
  [[nodiscard]] const home::Item& current() const { return current_; }
  [[nodiscard]] const TrackList& list() const { return list_; }
  /// As those of `TrackList`, but a book or a film ignores the repeat mode. The app has no button
  /// for it there, so the mode is one that music has left behind.
  [[nodiscard]] std::optional<std::size_t> next() const;
  [[nodiscard]] std::optional<std::size_t> following() const;
  /// It rises whenever the list changes, which includes its index.
  [[nodiscard]] std::uint32_t revision() const { return revision_; }

 private:
  struct Progress {
    Millis position = {};
    Millis duration = {};
    Millis offset = {};    ///< Where in the track the stream begins.
    Millis age = {};       ///< As in `Observation`.
    Millis reported = {};  ///< The renderer's last position other than zero.
    std::optional<Millis> deferred_seek = {};
    std::string path = {};   ///< The start of the URL's path.
    std::string alias = {};  ///< What a renderer that rewrites URLs reports instead.
    bool is_transcoded = false;
    bool was_uri_seen = false;
    bool was_play_repeated = false;
    bool was_next_due = false;
    std::string next_url = {};  ///< Empty unless the renderer has accepted one.
    bool is_next_transcoded = false;
    bool follows_gaplessly = false;  ///< Reported positions may still be those of the last track.
    Millis played = {};              ///< For how long the renderer has reported PLAYING.
    Instant playing_at = {};         ///< When it last did so.
    Instant loaded_at = {};
    Instant observed_at = {};
    Instant moved_at = {};
    Instant settles_at = {};  ///< Until then, reported positions may predate a seek.
  };

  [[nodiscard]] bool recognise_uri(const Observation& seen, Instant now);
  [[nodiscard]] bool has_moved_on(const Observation& seen) const;
  [[nodiscard]] bool wants_next() const;
  void update_position(const Observation& seen, Instant now);
  [[nodiscard]] Verdict judge_stop(const Observation& seen, Instant now);
  [[nodiscard]] Verdict judge_progress(Instant now) const;
  [[nodiscard]] bool is_near_end() const;
  [[nodiscard]] bool can_seek(Instant now) const;

  TrackList list_;
  std::uint32_t revision_;
  home::Item current_;
  home::Item next_;
  PlayState state_ = PlayState::idle;
  Progress track_;
  bool reports_file_positions_ = false;  ///< The renderer did so for a track of this queue.
  bool echoes_uris_ = false;             ///< It has reported a URL of this queue recognisably.
  bool cuts_tracks_short_ = false;       ///< It has started a next URI long before it was due.
};

}  // namespace hearth::renderer
