#include "nodes/home/media/chapter_rule.hpp"
#include "nodes/home/media/film_versions.hpp"
#include "nodes/home/media/progress_rule.hpp"
#include "nodes/home/media/reply_deadline.hpp"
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

void Player::poll(const Done& done) {
  remote_.poll([this, done](Result<Observation> seen) {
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
      done(seen.error());
    } else if (!queue_.is_loaded()) {
      done({});
    } else {
      seen.value().is_unfetched = !remote_.has_fetched(queue_.current().id);
      // A failure of the reaction shows in the state. It is not that of the command.
      react(seen.value(), [done](const Result<void>& /*reacted*/) { done({}); });
    }
  });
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

void Player::react(const Observation& seen, const Done& done) {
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
    case Verdict::seek_due: seek_as_due(seen, done); return;
    case Verdict::play_due: remote_.play(done); return;
    case Verdict::next_due: announce_next(done); return;
    case Verdict::ended: advance(done); return;
    case Verdict::moved_on:
      // The renderer may have begun a track that was withdrawn a moment before.
      if (queue_.announced() != gapless_next()) {
        advance(done);
        return;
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
    case Verdict::stalled: recover(seen.is_unfetched, done); return;
    case Verdict::stopped: release(PlayState::stopped); break;
    case Verdict::taken_over: release(PlayState::taken_over); break;
  }
  done({});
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

void Player::seek_as_due(const Observation& seen, const Done& done) {
  const auto target = queue_.position();
  // A screen begins at the target by itself, and has played on for a moment since.
  const bool is_there =
      remote_.seeks_in_pause() && seen.position >= target && seen.position < target + Millis{1000};
  remote_.seek(target, [this, done,
                        reached = is_there ? seen.position : target](const Result<void>& sought) {
    queue_.sought(sought ? reached : Millis(0), http::EventLoop::now());
    problem_ = sought ? problem_ : reason_in(sought.error());
    done({});
  });
}

/// The track that the renderer may go on with by itself. Zero: none.
ItemId Player::gapless_next() const {
  const auto index = queue_.following();
  return index && !sleep_.is_after_track ? queue_.list().ids[*index] : ItemId{};
}

/// If a step fails, the next track is loaded when this one has ended.
void Player::announce_next(const Done& done) {
  if (gapless_next().is_zero()) {
    done({});
    return;
  }
  ask_home(gapless_next(), [this, done](const Described& item) {
    if (!item || item.value().kind != home::ItemKind::audio ||
        item.value().context.is_unavailable || media::start_of(item.value()) != Millis{0}) {
      done({});
      return;
    }
    auto later = queue_.list();
    later.index = queue_.following().value_or(0);
    make_offer(later, item.value(), {}, [this, item, done](const Result<dlna::Offer>& next) {
      if (!next) {
        done(next.error());
        return;
      }
      remote_.set_next(next.value(), on_success(done, [this, item, next, done] {
                         queue_.next_loaded(item.value(), next.value().url,
                                            next.value().is_transcoded);
                         done({});
                       }));
    });
  });
}

/// Withdraws an announced track that no longer follows. A later poll announces the right one.
void Player::review_next(const Done& done) {
  queue_.reconsider_next();
  if (!queue_.is_loaded() || queue_.announced().is_zero() || queue_.announced() == gapless_next()) {
    done({});
    return;
  }
  remote_.set_next({}, [done](const Result<void>& /*withdrawn*/) { done({}); });
}

/// The current track does not play. If that is because of the home, the next poll leads here again.
void Player::recover(bool is_unfetched, const Done& done) {
  ask_home(queue_.current().id, [this, is_unfetched, done](const Described& item) {
    const auto* why = is_unfetched ? " did not fetch it; let it through this computer's firewall"
                                   : " did not play it";
    loads_paused_ = false;
    if (waits_for_home(item)) {
      done({});
    } else if (!item || item.value().context.is_unavailable || outage_since_) {
      enter(queue_.list().index, item, queue_.position(), done);
    } else {
      skip({ErrorCode::not_convertible, renderer().name + why}, done);
    }
  });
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
void Player::advance(const Done& done) {
  skipped_in_a_row_ = 0;
  starts_.settle({});
  const auto& list = queue_.list();
  const bool delays_somebody = outage_since_ && commands_.is_awaited();
  if (delays_somebody || (list.index + 1 == list.ids.size() && is_collecting())) {
    done({});
    return;
  }
  const auto following = queue_.following();
  if (!following) {
    sleep_ = {};
    recorder_.finish_track();
    stop_as(PlayState::finished, done);
    return;
  }
  // Some renderers report PLAYING for a URL that they cannot fetch, so the home is asked first.
  ask_home(list.ids[*following], [this, index = *following, done](const Described& item) {
    if (waits_for_home(item)) {
      done({});
      return;
    }
    recorder_.finish_track();
    untouched_episodes_ = untouched_after_track();
    loads_paused_ = sleep_.is_after_track || untouched_episodes_ >= untouched_episodes_max;
    sleep_ = {sleep_.at};
    enter(index, item, std::nullopt, done);
  });
}

/// A paused slide show stays paused when its page is turned. Only a screen shows a paused slide.
bool Player::holds_slide() const {
  const auto& slide = queue_.current();
  return queue_.state() == PlayState::paused && remote_.seeks_in_pause() &&
         (slide.kind == home::ItemKind::image || slide.details.film.role == home::VideoRole::clip);
}

void Player::ask_home(const ItemId& id, const media::Reply<home::Item>& reply) {
  source_.show(home_, id, media::with_deadline(loop_, reply));
}

/// Loads a track for a person, who should hear of an offline home now.
void Player::jump(std::size_t index, std::optional<Millis> start, const Done& done,
                  bool stays_paused) {
  const auto on_item = [this, index, start, done, stays_paused](const Described& item) {
    if (is_outage(item)) {
      done(item.error());
      return;
    }
    if (!start && queue_.is_loaded()) {
      recorder_.save_position();
    }
    problem_.clear();
    skipped_in_a_row_ = 0;
    loads_paused_ = stays_paused || (!start && holds_slide());
    enter(index, item, start, done);
  };
  guard_.admit_start(index, done,
                     [this, index, on_item] { ask_home(queue_.list().ids.at(index), on_item); });
}

/// With a `start`, the current track goes on from there. Without one, a track begins: at its saved
/// place, unless it is the same one again, or another file of the book that plays.
void Player::enter(std::size_t index, const Described& item, std::optional<Millis> start,
                   const Done& done) {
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
  if (is_outage(item)) {
    skip(item.error(), done);
  } else if (!item) {
    skip({item.error().code, {}}, done);  // The home's own words would name the id.
  } else if (track.context.is_unavailable) {
    skip({ErrorCode::item_unavailable, {}}, done);
  } else if (track.kind == home::ItemKind::container) {
    skip({ErrorCode::value_invalid, "it is no file"}, done);
  } else {
    load(done);
  }
}

void Player::choose_tracks(const TrackWishes& wishes, const Done& done) {
  submit_for_track(starts_.hold(done), [this, wishes](const Done& finish) {
    if (const auto checked = check_wishes(queue_.current(), wishes); !checked) {
      finish(checked);
      return;
    }
    // The starter's choice goes through `source_`, so that a household's TV learns of it too.
    const auto& sender = guard_.sender();
    remember_wishes(sender.login.id == listener().login.id
                        ? std::shared_ptr<media::MediaSource>(std::shared_ptr<void>(), &source_)
                        : source_.view_of({home_, sender.login}),
                    home_, media::version_named(queue_.current(), offer_.version).id, wishes);
    wishes_ = {wishes.sound.empty() ? wishes_.sound : wishes.sound,
               wishes.subtitles.empty() ? wishes_.subtitles : wishes.subtitles};
    jump(queue_.list().index, queue_.position(), finish,
         queue_.state() == PlayState::paused && remote_.seeks_in_pause());
  });
}

/// `item` is the current entry of `list`.
void Player::make_offer(const TrackList& list, const home::Item& item, Millis start,
                        const media::Reply<dlna::Offer>& reply) {
  const auto offer_it = [this, item, start, reply](bool is_within_album) {
    wishes_.is_within_album = is_within_album;
    remote_.offer(home_, item, wishes_, start, reply);
  };
  if (remote_.levels_songs() && item.kind == home::ItemKind::audio) {
    ask_if_within_album(source_, home_, list, item, offer_it);
  } else {
    offer_it(false);
  }
}

void Player::load(const Done& done) {
  outage_since_.reset();
  // Only a screen can hold a track without first playing a moment of it.
  if (loads_paused_ && !remote_.seeks_in_pause()) {
    remote_.stop([this, done](const Result<void>& /*stopped*/) {
      release(PlayState::paused);
      recorder_.save_queue();
      done({});
    });
    return;
  }
  const Done after_start = [this, done](const Result<void>& started) {
    if (started) {
      on_started(done);
    } else {
      skip(started.error(), done);
    }
  };
  const auto on_offer = [this, after_start](const Result<dlna::Offer>& offer) {
    if (!offer) {
      after_start(offer.error());
      return;
    }
    offer_ = offer.value();
    remote_.stop(
        on_success(after_start, [this, after_start] { remote_.start(offer_, after_start); }));
  };
  make_offer(queue_.list(), queue_.current(), queue_.position(), on_offer);
}

void Player::on_started(const Done& done) {
  if (offer_.is_transcoded) {
    queue_.select(queue_.list().index, queue_.current(), Millis(offer_.rendition.start_ms));
  }
  queue_.loaded(offer_.url, offer_.is_transcoded, http::EventLoop::now());
  recorder_.save_queue();
  if (loads_paused_) {
    queue_.set_paused(true, http::EventLoop::now());
    remote_.pause(done);
  } else {
    done({});
  }
}

/// Goes on with the next track, unless that would fail for the same reason.
void Player::skip(const Error& why, const Done& done) {
  const auto named = cannot_play(queue_.current().title, why);
  const auto index = queue_.next();
  if (kind_of(why.code) == ErrorKind::transient || !index || ++skipped_in_a_row_ == skips_max) {
    fail(named);
    done(named);
    return;
  }
  problem_ = named.detail;
  ask_home(queue_.list().ids[*index], [this, at = *index, done](const Described& item) {
    enter(at, item, std::nullopt, done);
  });
}

void Player::stop_as(PlayState state, const Done& done) {
  const auto then_release = [this, state, done](const Result<void>& stopped) {
    release(state);
    done(stopped);
  };
  queue_.is_loaded() ? remote_.stop(then_release) : then_release({});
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
