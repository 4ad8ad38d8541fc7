#include "nodes/home/renderer/play_queue.hpp"

#include "nodes/home/media/progress_rule.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

namespace hearth::renderer {

namespace {

/// Positions come in whole seconds and lag by up to one more.
constexpr Millis end_tolerance{2500};
constexpr Millis settling_time{2500};
constexpr Millis start_patience{8000};
/// A TV may first have to wake up and to launch its player.
constexpr Millis launch_patience{11'000};
constexpr Millis play_repeat_delay{3000};
/// A renderer that cannot decode a track may report PLAYING for a moment.
constexpr Millis proof_time{1500};
/// How long before a track's end the renderer is told the next one.
constexpr Millis next_lead{20'000};
constexpr std::chrono::minutes long_pause{5};
/// This is longer than the 30 s in which a stream recovers from a lost relay.
constexpr Millis stall_patience{45'000};
/// For so long, an unknown URI is taken for that of the previous track.
constexpr Millis alias_delay{1000};
/// "/m/" and the signature, which is unique.
constexpr std::size_t path_start_bytes = 23;
constexpr Millis photo_time{8000};
constexpr Millis quick_poll{150};
constexpr Millis slow_poll{1000};

/// Some renderers report a URL with another scheme or host, or truncate it.
std::string path_start_of(const std::string& url) {
  return url.substr(url.find('/', url.find("//") + 2), path_start_bytes);
}

bool ignores_repeat(const home::Item& item) {
  return item.details.is_audiobook ||
         (item.kind == home::ItemKind::video && media::progress_rule(item).resume_from);
}

}  // namespace

std::optional<std::size_t> PlayQueue::next() const {
  const bool is_last = list_.index + 1 >= list_.ids.size();
  return is_last && ignores_repeat(current_) ? std::nullopt : list_.next();
}

std::optional<std::size_t> PlayQueue::following() const {
  return ignores_repeat(current_) ? next() : list_.following();
}

void PlayQueue::reset(TrackList list) {
  *this = PlayQueue(revision_ + 1);
  list_ = std::move(list);
}

void PlayQueue::set_list(TrackList list) {
  revision_ += list == list_ ? 0U : 1U;
  list_ = std::move(list);
}

void PlayQueue::append(const std::vector<home::Item>& more) {
  for (const auto& track : more) {
    if (list_.ids.size() < home::playlist_items_max) {
      list_.ids.push_back(track.id);
    }
  }
  ++revision_;
}

void PlayQueue::select(std::size_t index, home::Item item, Millis start) {
  revision_ += std::exchange(list_.index, index) == index ? 0U : 1U;
  current_ = std::move(item);
  state_ = PlayState::starting;
  track_ = {start, Millis(current().duration_ms)};
  if (current().kind == home::ItemKind::image || (duration() > Millis(0) && start >= duration())) {
    track_.position = {};
  }
}

void PlayQueue::loaded(const std::string& url, bool is_transcoded, Instant now) {
  track_.path = path_start_of(url);
  track_.is_transcoded = is_transcoded;
  track_.loaded_at = track_.observed_at = track_.moved_at = now;
  if (is_transcoded) {
    track_.offset = track_.position;
  } else if (track_.position > Millis(0)) {
    track_.deferred_seek = std::exchange(track_.position, {});
  }
}

void PlayQueue::next_loaded(const home::Item& item, const std::string& url, bool is_transcoded) {
  next_ = item;
  track_.next_url = url;
  track_.is_next_transcoded = is_transcoded;
}

void PlayQueue::move_on(std::size_t index, const Observation& seen, Instant now) {
  cuts_tracks_short_ = track_.position + next_lead / 2 < duration();
  const auto left = track_;
  select(index, next_, {});
  loaded(left.next_url, left.is_next_transcoded, now);
  state_ = PlayState::playing;
  track_.alias = seen.uri;
  track_.follows_gaplessly = true;
}

/// Some renderers keep reporting the first URI, and then only the position starts again.
bool PlayQueue::has_moved_on(const Observation& seen) const {
  if (track_.next_url.empty()) {
    return false;
  }
  const bool has_restarted = is_near_end() && seen.transport == Transport::playing &&
                             seen.uri.find(track_.path) != std::string::npos &&
                             seen.position > Millis(0) && seen.position <= end_tolerance &&
                             seen.position + end_tolerance < track_.reported;
  return has_restarted || seen.uri.find(path_start_of(track_.next_url)) != std::string::npos;
}

/// The change of track must show in the reported URI, and only music needs it.
bool PlayQueue::wants_next() const {
  const auto index = following();
  if (track_.was_next_due || !index || !track_.was_uri_seen || cuts_tracks_short_) {
    return false;
  }
  return current().kind == home::ItemKind::audio && list_.ids[*index] != current().id &&
         has_begun() && is_ending() && !track_.deferred_seek;
}

/// A renderer may re-escape the URL or report that of its own proxy. What it reports at the start
/// then stands for the track, unless its position shows that it has played for longer.
bool PlayQueue::recognise_uri(const Observation& seen, Instant now) {
  if (seen.uri.find(track_.path) != std::string::npos) {
    track_.was_uri_seen = echoes_uris_ = true;
    return true;
  }
  const auto waited = now - track_.loaded_at;
  const bool is_early = state_ == PlayState::starting ||
                        waited < (track_.alias.empty() ? start_patience : settling_time);
  if (!echoes_uris_ && is_early && waited >= alias_delay &&
      seen.position <= waited + start_patience) {
    track_.alias = seen.uri;
  }
  return !track_.was_uri_seen && seen.uri == track_.alias;
}

Verdict PlayQueue::observe(Observation seen, Instant now) {
  if (has_moved_on(seen)) {
    return Verdict::moved_on;
  }
  if (seen.transport == Transport::playing) {
    track_.playing_at = now;
  }
  // Kodi reports STOPPED, and the URI of its last song, while it shows a photo.
  if (current().kind == home::ItemKind::image && seen.transport == Transport::stopped &&
      !seen.has_error && !seen.is_unfetched && state_ != PlayState::paused &&
      track_.playing_at < track_.loaded_at + settling_time) {
    seen = {Transport::playing};
  }
  if (!seen.uri.empty() && !recognise_uri(seen, now)) {
    const bool may_be_stale = !track_.was_uri_seen && now - track_.loaded_at < start_patience;
    return may_be_stale ? Verdict::continues : Verdict::taken_over;
  }
  if (seen.is_unfetched && seen.transport == Transport::playing) {
    track_.observed_at = now;
    return now - track_.loaded_at >= launch_patience ? Verdict::unplayable : Verdict::continues;
  }
  update_position(seen, now);
  const bool only_holds_it = seen.transport == Transport::paused && state_ == PlayState::starting &&
                             seen.position == Millis(0);
  if (seen.transport == Transport::stopped || only_holds_it) {
    return judge_stop(seen, now);
  }
  if (seen.transport != Transport::transitioning) {
    state_ = seen.transport == Transport::paused ? PlayState::paused : PlayState::playing;
  }
  if (state_ == PlayState::paused) {
    track_.moved_at = now;
    return Verdict::continues;
  }
  if (wants_next()) {
    track_.was_next_due = true;
    return Verdict::next_due;
  }
  return track_.deferred_seek && can_seek(now) ? Verdict::seek_due : judge_progress(now);
}

void PlayQueue::update_position(const Observation& seen, Instant now) {
  const auto elapsed = now - std::exchange(track_.observed_at, now);
  if (state_ == PlayState::playing && seen.transport != Transport::transitioning) {
    track_.position += std::chrono::round<Millis>(elapsed);
    track_.played +=
        std::chrono::round<Millis>(seen.transport == Transport::playing ? elapsed : elapsed.zero());
    if (track_.reported == Millis(0) && (!reports_file_positions_ || track_.is_transcoded)) {
      track_.moved_at = now;  // Without reports, a stall cannot be seen.
    }
  }
  const bool runs = seen.transport == Transport::playing || seen.transport == Transport::paused;
  const bool is_stale =
      track_.follows_gaplessly && seen.position > now - track_.loaded_at + end_tolerance;
  // Whatever clock a renderer shows for a photo, the slide's time is counted here.
  if (current().kind == home::ItemKind::image) {
    return;
  }
  if (seen.position == Millis(0) || now < track_.settles_at || is_stale ||
      (!runs && state_ != PlayState::playing)) {
    return;
  }
  track_.follows_gaplessly = false;
  track_.age = seen.age;
  reports_file_positions_ = reports_file_positions_ || !track_.is_transcoded;
  const auto stated = track_.offset + seen.position;
  track_.position = runs ? stated : std::max(stated, track_.position);
  if (std::exchange(track_.reported, seen.position) != seen.position) {
    track_.moved_at = now;
  }
  // The catalogue's duration of a VBR file without an index is only an estimate.
  if (runs && !track_.is_transcoded && seen.duration > Millis(0)) {
    track_.duration = seen.duration;
  }
}

Verdict PlayQueue::judge_stop(const Observation& seen, Instant now) {
  const bool end_is_unknown = duration() == Millis(0) && current().kind != home::ItemKind::image;
  if (state_ == PlayState::playing && (is_near_end() || (end_is_unknown && has_begun()))) {
    return Verdict::ended;
  }
  if (state_ == PlayState::paused || has_begun()) {
    return seen.has_error ? Verdict::unplayable : Verdict::stopped;
  }
  state_ = PlayState::starting;
  const auto waited = now - track_.loaded_at;
  if (seen.has_error) {
    return waited >= settling_time ? Verdict::unplayable : Verdict::continues;
  }
  if (is_near_end() && !seen.is_unfetched && waited >= end_tolerance) {
    return Verdict::ended;  // It was short enough to play between two polls.
  }
  if (waited >= play_repeat_delay && !std::exchange(track_.was_play_repeated, true)) {
    return Verdict::play_due;
  }
  return waited >= launch_patience ? Verdict::unplayable : Verdict::continues;
}

Verdict PlayQueue::judge_progress(Instant now) const {
  if (current().kind == home::ItemKind::image) {
    return list_.following() && track_.position >= photo_time ? Verdict::ended : Verdict::continues;
  }
  // Some renderers stay in PLAYING after the end.
  const auto standstill = now - track_.moved_at;
  const bool is_overdue = track_.reported == Millis(0)
                              ? track_.position > duration() + start_patience
                              : standstill > 2 * end_tolerance;
  if (is_near_end() && is_overdue) {
    return Verdict::ended;
  }
  return standstill > stall_patience ? Verdict::stalled : Verdict::continues;
}

bool PlayQueue::has_begun() const {
  return state_ != PlayState::starting &&
         (current().kind == home::ItemKind::image || track_.reported > Millis(0) ||
          track_.played >= proof_time);
}

bool PlayQueue::is_ending() const {
  return duration() > Millis(0) && track_.position + next_lead >= duration();
}

bool PlayQueue::has_paused_long(Instant now) const {
  return state_ == PlayState::paused && now - track_.playing_at >= long_pause;
}

bool PlayQueue::is_near_end() const {
  const auto is_near = [this](Millis end) {
    return end > Millis(0) && track_.position + end_tolerance >= end;
  };
  return is_near(duration()) || is_near(Millis(current().duration_ms));
}

/// A renderer may report PLAYING while it still opens the file, and ignore a seek until then.
bool PlayQueue::can_seek(Instant now) const {
  return state_ != PlayState::starting &&
         (track_.reported > Millis(0) || now - track_.loaded_at >= settling_time);
}

void PlayQueue::set_paused(bool is_paused, Instant now) {
  state_ = is_paused ? PlayState::paused : PlayState::playing;
  track_.observed_at = track_.moved_at = now;
}

void PlayQueue::sought(Millis target, Instant now) {
  track_.deferred_seek.reset();
  track_.position = target;
  track_.age = {};
  track_.observed_at = track_.moved_at = now;
  track_.settles_at = now + settling_time;
}

bool PlayQueue::defer_seek(Millis target, Instant now) {
  if (state_ == PlayState::playing && can_seek(now)) {
    return false;
  }
  track_.deferred_seek = target;
  return true;
}

void PlayQueue::unload(PlayState state) {
  state_ = state;
  track_.path.clear();
}

void PlayQueue::lose_contact() {
  track_.position -= std::min(std::exchange(track_.age, {}), track_.position);
}

Millis PlayQueue::position(Millis ahead) const {
  const auto reached = track_.deferred_seek.value_or(
      track_.position + (state_ == PlayState::playing ? ahead : Millis{}));
  return duration() > Millis(0) ? std::min(reached, duration()) : reached;
}

Millis PlayQueue::poll_delay() const {
  const bool expects_change = !has_begun() || track_.deferred_seek || is_near_end();
  return expects_change && state_ != PlayState::paused ? quick_poll : slow_poll;
}

}  // namespace hearth::renderer
