#include "nodes/home/media/chapter_rule.hpp"
#include "nodes/home/media/film_versions.hpp"
#include "nodes/home/media/progress_rule.hpp"
#include "nodes/home/renderer/player.hpp"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <utility>

namespace hearth::renderer {

namespace {

constexpr unsigned skips_max = 5;
constexpr unsigned untouched_episodes_max = 3;
/// The queue survives a silence of the renderer or the home of this length.
constexpr Millis silence_patience{30'000};
/// With this, a phone shows within a second what was done at a UPnP renderer.
constexpr Millis watched_poll{400};

}  // namespace

Task<> Player::poll() {
  auto seen = co_await remote_.poll().result();
  const auto now = http::EventLoop::now();
  is_gone_ = !seen;
  if (seen) {
    answered_at_ = now;
  } else {
    queue_.lose_contact();
  }
  if (!seen && queue_.is_loaded() && now - answered_at_ > silence_patience) {
    fail(seen.error());
  }
  const bool is_bedtime = sleep_.at && now >= *sleep_.at;
  if (is_bedtime) {
    sleep_ = {};
  }
  // A timer that ran out while nothing played must not pause what is being started.
  if (is_bedtime && queue_.is_loaded() && queue_.state() != PlayState::paused) {
    pause([](const Result<void>& /*paused*/) {});
  }
  if (!seen) {
    co_return seen.error();
  }
  if (queue_.is_loaded()) {
    seen.value().is_unfetched = !remote_.has_fetched(queue_.current().id);
    // A failure of the reaction shows in the state. It is not that of the command.
    static_cast<void>(co_await react(seen.value()).result());
  }
  co_return {};
}

std::optional<Millis> Player::on_idle() {
  const bool was_watched = changes_.is_watched();
  static_cast<void>(version());
  guard_.forget_ended_pause();
  const bool continues = queue_.is_loaded() && !gapless_next().is_zero() &&
                         untouched_after_track() < untouched_episodes_max;
  remote_.set_overlay({style_, continues, asks_if_watching()});
  if (queue_.state() == PlayState::paused || (queue_.is_loaded() && queue_.has_begun())) {
    starts_.settle({});
  } else if (!queue_.is_loaded()) {
    starts_.settle(Error{ErrorCode::not_convertible,
                         renderer().name + " was stopped or taken over before it played"});
  }
  if (queue_.is_loaded()) {
    return was_watched ? std::min(queue_.poll_delay(), watched_poll) : queue_.poll_delay();
  }
  return was_watched ? std::optional(2 * watched_poll) : std::nullopt;
}

Task<> Player::react(const Observation& seen) {
  const auto now = http::EventLoop::now();
  const bool was_paused = queue_.state() == PlayState::paused;
  const auto from = queue_.position();
  const auto elapsed = std::chrono::ceil<Millis>(now - queue_.observed_at());
  const auto verdict = queue_.observe(seen, now);
  if (was_paused && queue_.state() == PlayState::playing) {
    note_touch();
  }
  sleep_if_chapter_ended(from, elapsed);
  switch (verdict) {
    case Verdict::continues:
      if (queue_.state() != PlayState::paused) {
        recorder_.save_position_if_due();
      } else if (!was_paused) {
        recorder_.save_position();
        recorder_.save_queue();
      }
      break;
    case Verdict::seek_due: co_await seek_as_due(seen); break;
    case Verdict::play_due: co_await remote_.play(); break;
    case Verdict::next_due: co_await announce_next(); break;
    case Verdict::ended: co_await advance(); break;
    case Verdict::moved_on:
      // The renderer may have begun a track that was withdrawn a moment before.
      if (queue_.announced() != gapless_next()) {
        co_await advance();
        break;
      }
      if (queue_.is_ending()) {
        recorder_.finish_track();
      } else {
        recorder_.save_position();
      }
      skipped_in_a_row_ = 0;
      queue_.move_on(queue_.following().value_or(0), seen, now);
      recorder_.begin_track();
      recorder_.save_queue();
      break;
    case Verdict::unplayable:
    case Verdict::stalled: co_await recover(seen.is_unfetched); break;
    case Verdict::stopped: release(PlayState::stopped); break;
    case Verdict::taken_over: release(PlayState::taken_over); break;
  }
  co_return {};
}

/// The track has gone from `from` to its present position within `elapsed`. A poll notices the end
/// late, so the pause goes back to it.
void Player::sleep_if_chapter_ended(Millis from, Millis elapsed) {
  constexpr Millis report_error{5000};  // A longer leap is a seek at the device.
  const auto end = media::next_chapter_start(queue_.current(), from);
  const auto reached = queue_.position();
  if (sleep_.is_after_chapter && end && reached >= *end &&
      reached - from <= elapsed + report_error) {
    sleep_ = {};
    const Done ignore = [](const Result<void>& /*done*/) {};
    pause(ignore);
    seek(*end, ignore);
  }
}

unsigned Player::untouched_after_track() const {
  const bool is_episode = queue_.current().details.film.role == home::VideoRole::episode;
  return is_episode ? untouched_episodes_ + 1 : 0;
}

bool Player::asks_if_watching() const {
  return untouched_episodes_ >= untouched_episodes_max && queue_.state() == PlayState::paused;
}

Task<> Player::seek_as_due(const Observation& seen) {
  const auto target = queue_.position();
  // A screen begins at the target by itself, and has played on for a moment since.
  const bool is_there =
      remote_.seeks_in_pause() && seen.position >= target && seen.position < target + Millis{1000};
  const auto reached = is_there ? seen.position : target;
  const auto sought = co_await remote_.seek(target).result();
  queue_.sought(sought ? reached : Millis(0), http::EventLoop::now());
  problem_ = sought ? problem_ : reason_in(sought.error());
  co_return {};
}

/// The track that the renderer may go on with by itself. Zero: none.
ItemId Player::gapless_next() const {
  const auto index = queue_.following();
  return index && !sleep_.is_after_track ? queue_.list().ids[*index] : ItemId{};
}

/// If a step fails, the next track is loaded when this one has ended.
Task<> Player::announce_next() {
  if (gapless_next().is_zero()) {
    co_return {};
  }
  const auto item = co_await ask_home(gapless_next());
  if (item.kind != home::ItemKind::audio || item.context.is_unavailable ||
      media::start_of(item) != Millis{0}) {
    co_return {};
  }
  auto later = queue_.list();
  later.index = queue_.following().value_or(0);
  const auto offered = co_await make_offer(later, item, Millis{0});
  co_await remote_.set_next(offered);
  queue_.next_loaded(item, offered.url, offered.is_transcoded);
  co_return {};
}

/// Withdraws an announced track that no longer follows. A later poll announces the right one.
Task<> Player::review_next() {
  queue_.reconsider_next();
  if (queue_.is_loaded() && !queue_.announced().is_zero() && queue_.announced() != gapless_next()) {
    const dlna::Offer none{};
    static_cast<void>(co_await remote_.set_next(none).result());
  }
  co_return {};
}

/// The current track does not play. If that is because of the home, the next poll leads here again.
Task<> Player::recover(bool is_unfetched) {
  const auto item = co_await ask_home(queue_.current().id).result();
  loads_paused_ = false;
  if (waits_for_home(item)) {
    co_return {};
  }
  if (!item || item.value().context.is_unavailable || outage_since_) {
    co_return co_await enter(queue_.list().index, item, queue_.position()).result();
  }
  const auto* what = is_unfetched ? " did not fetch it; let it through this computer's firewall"
                                  : " did not play it";
  const Error why{ErrorCode::not_convertible, renderer().name + what};
  co_return co_await skip(why).result();
}

bool Player::waits_for_home(const Described& answer) {
  const bool lacks_drive = answer && answer.value().context.is_unavailable;
  const auto outcome = lacks_drive ? Described(Error{ErrorCode::item_unavailable, {}}) : answer;
  if (!is_outage(outcome)) {
    problem_ = outage_since_ ? "" : problem_;
    return false;
  }
  outage_since_ = outage_since_.value_or(http::EventLoop::now());
  problem_ = reason_in(outcome.error());
  return http::EventLoop::now() - *outage_since_ < silence_patience;
}

/// If the next track is not available yet, it does nothing, and the next poll leads here again.
Task<> Player::advance() {
  skipped_in_a_row_ = 0;
  starts_.settle({});
  const auto& list = queue_.list();
  const bool delays_somebody = outage_since_ && commands_.is_awaited();
  if (delays_somebody || (list.index + 1 == list.ids.size() && is_collecting())) {
    co_return {};
  }
  const auto following = queue_.following();
  if (!following) {
    sleep_ = {};
    recorder_.finish_track();
    co_return co_await stop_as(PlayState::finished).result();
  }
  // Some renderers report PLAYING for a URL that they cannot fetch, so the home is asked first.
  const auto item = co_await ask_home(list.ids[*following]).result();
  if (waits_for_home(item)) {
    co_return {};
  }
  recorder_.finish_track();
  untouched_episodes_ = untouched_after_track();
  loads_paused_ = sleep_.is_after_track || untouched_episodes_ >= untouched_episodes_max;
  sleep_ = {sleep_.at};
  co_return co_await enter(*following, item, std::nullopt).result();
}

/// A paused slide show stays paused when its page is turned. Only a screen shows a paused slide.
bool Player::holds_slide() const {
  const auto& slide = queue_.current();
  return queue_.state() == PlayState::paused && remote_.seeks_in_pause() &&
         (slide.kind == home::ItemKind::image || slide.details.film.role == home::VideoRole::clip);
}

Task<home::Item> Player::ask_home(const ItemId& id) {
  return media::with_deadline(loop_, media::Library(source_, home_).show(id));
}

/// Loads a track for a person, who should hear of an offline home now.
Task<> Player::jump(std::size_t index, std::optional<Millis> start, bool stays_paused) {
  co_await guard_.admit_start(index);
  const auto item = co_await ask_home(queue_.list().ids.at(index)).result();
  if (is_outage(item)) {
    co_return item.error();
  }
  if (!start && queue_.is_loaded()) {
    recorder_.save_position();
  }
  problem_.clear();
  skipped_in_a_row_ = 0;
  loads_paused_ = stays_paused || (!start && holds_slide());
  co_return co_await enter(index, item, start).result();
}

/// With a `start`, the current track goes on from there. Without one, a track begins: at its saved
/// place, unless it is the same one again, or another file of the book that plays.
Task<> Player::enter(std::size_t index, const Described& item, std::optional<Millis> start) {
  home::Item track{};
  track.id = queue_.list().ids.at(index);
  const bool is_same = track.id == queue_.current().id;
  // What has left the listener's scope loses its description, so that nothing can name it.
  if (item || (is_same && is_outage(item))) {
    track = item ? item.value() : queue_.current();
  }
  const bool begins_anew = is_same || (track.details.is_audiobook &&
                                       track.context.album == queue_.current().context.album);
  queue_.select(index, track, start.value_or(begins_anew ? Millis{} : media::start_of(track)));
  if (!start) {
    recorder_.begin_track();
  }
  if (!item) {
    // The home's own words would name the id.
    return skip(is_outage(item) ? item.error() : Error{item.error().code, {}});
  }
  if (track.context.is_unavailable) {
    return skip({ErrorCode::item_unavailable, {}});
  }
  if (track.kind == home::ItemKind::container) {
    return skip({ErrorCode::value_invalid, "it is no file"});
  }
  return load();
}

void Player::choose_tracks(const TrackWishes& wishes, const Done& done) {
  submit_for_queue(starts_.hold(done), [this, wishes] { return run_choose_tracks(wishes); });
}

Task<> Player::run_choose_tracks(const TrackWishes& wishes) {
  co_await guard_.admit_start(queue_.list().index);
  co_await check_wishes(queue_.current(), wishes);
  // The starter's choice goes through `source_`, so that a household's TV learns of it too.
  const auto& sender = guard_.sender();
  remember_wishes(sender.login.id == listener().login.id
                      ? std::shared_ptr<media::MediaSource>(std::shared_ptr<void>(), &source_)
                      : source_.view_of({home_, sender.login}),
                  home_, media::version_named(queue_.current(), offer_.version).id, wishes)
      .detach();
  wishes_ = {wishes.sound.empty() ? wishes_.sound : wishes.sound,
             wishes.subtitles.empty() ? wishes_.subtitles : wishes.subtitles};
  const bool stays_paused = queue_.state() == PlayState::paused && remote_.seeks_in_pause();
  co_return co_await jump(queue_.list().index, queue_.position(), stays_paused).result();
}

/// `item` is the current entry of `list`.
Task<dlna::Offer> Player::make_offer(const TrackList& list, const home::Item& item, Millis start) {
  wishes_.is_within_album = false;
  if (remote_.levels_songs() && item.kind == home::ItemKind::audio) {
    wishes_.is_within_album = co_await is_within_album(media::Library(source_, home_), list, item);
  }
  co_return co_await remote_.offer(home_, item, wishes_, start);
}

Task<> Player::load() {
  outage_since_.reset();
  // Only a screen can hold a track without first playing a moment of it.
  if (loads_paused_ && !remote_.seeks_in_pause()) {
    static_cast<void>(co_await remote_.stop().result());
    release(PlayState::paused);
    recorder_.save_queue();
    co_return {};
  }
  if (const auto started = co_await start_device().result(); !started) {
    co_return co_await skip(started.error()).result();
  }
  if (offer_.is_transcoded) {
    queue_.select(queue_.list().index, queue_.current(), Millis(offer_.rendition.start_ms));
  }
  queue_.loaded(offer_.url, offer_.is_transcoded, http::EventLoop::now());
  recorder_.save_queue();
  if (loads_paused_) {
    queue_.set_paused(true, http::EventLoop::now());
    co_await remote_.pause();
  }
  co_return {};
}

Task<> Player::start_device() {
  offer_ = co_await make_offer(queue_.list(), queue_.current(), queue_.position());
  co_await remote_.stop();
  co_await remote_.start(offer_);
  co_return {};
}

/// Goes on with the next track, unless that would fail for the same reason. It uses `why` only
/// before it first waits.
Task<> Player::skip(const Error& why) {
  const auto named = cannot_play(queue_.current().title, why);
  const auto index = queue_.next();
  if (kind_of(why.code) == ErrorKind::transient || !index || ++skipped_in_a_row_ == skips_max) {
    fail(named);
    co_return named;
  }
  problem_ = named.detail;
  const auto item = co_await ask_home(queue_.list().ids[*index]).result();
  co_return co_await enter(*index, item, std::nullopt).result();
}

/// Leaves a device alone that holds no track of this queue.
Task<> Player::stop_device() {
  if (queue_.is_loaded()) {
    co_await remote_.stop();
  }
  co_return {};
}

Task<> Player::stop_as(PlayState state) {
  const auto stopped = co_await stop_device().result();
  release(state);
  co_return stopped;
}

void Player::release(PlayState state) {
  const bool was_loaded = queue_.is_loaded();
  if (was_loaded && state != PlayState::finished) {
    recorder_.save_position();
  }
  queue_.unload(state);
  remote_.withdraw();
  if (was_loaded) {
    recorder_.save_queue();
  }
}

void Player::fail(const Error& why) {
  problem_ = reason_in(why);
  release(PlayState::failed);
  starts_.settle(why);
}

}  // namespace hearth::renderer
