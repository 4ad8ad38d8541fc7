#include "nodes/home/renderer/player.hpp"

#include "nodes/home/media/reply_deadline.hpp"
#include "nodes/home/renderer/clock_text.hpp"

#include <fmt/format.h>
#include <utility>

namespace hearth::renderer {

namespace {

constexpr unsigned skips_max = 5;
/// The queue survives a silence of the renderer or the home of this length.
constexpr Millis silence_patience{30'000};

Instant loop_now() {
  return http::EventLoop::now();
}

/// A reply that goes on with `next` after a success, and passes an error to `done`.
Done on_success(const Done& done, std::function<void()> next) {
  return [done, go_on = std::move(next)](const Result<void>& step) { step ? go_on() : done(step); };
}

bool is_outage(const Result<void>& answer) {
  return !answer && kind_of(answer.error().code) == ErrorKind::transient;
}

std::string reason_in(const Error& error) {
  return error.detail.empty() ? std::string(explanation_of(error.code)) : error.detail;
}

}  // namespace

Player::Player(http::EventLoop& loop, media::MediaSource& source, Device& device)
    : loop_(loop),
      source_(source),
      remote_(device),
      commands_(
          loop, [this](const Done& done) { poll(done); }, [this] { return on_idle(); }),
      starts_(loop, [this] {
        return Error{ErrorCode::timed_out,
                     fmt::format("{} has not begun to play: {}", renderer().name,
                                 problem().empty() ? "see `hearth renderer status`" : problem())};
      }) {}

std::string Player::problem() const {
  const auto obstacle = remote_.obstacle();
  return !obstacle.empty() ? obstacle : problem_.empty() ? recorder_.problem() : problem_;
}

void Player::play(const PlayRequest& request, const Done& done) {
  commands_.submit(starts_.hold(done), [this, request](const Done& finish) {
    incoming_ = std::make_shared<TrackCollector>(loop_, source_, request);
    incoming_->first([this, request, finish](const Result<TrackBatch>& batch) {
      const auto checked =
          batch ? check_wishes(batch.value().tracks.at(batch.value().index), request.wishes)
                : batch.error();
      checked ? replace_queue(request, batch.value(), finish) : finish(checked);
    });
  });
}

void Player::refresh(const Done& done) {
  commands_.submit(done, [](const Done& finish) { finish({}); });
}

void Player::pause(const Done& done) {
  submit_for_queue(done, [this](const Done& finish) {
    if (!queue_.is_loaded() || queue_.state() == PlayState::paused) {
      finish({});
      return;
    }
    remote_.pause([this, finish](const Result<void>& paused) {
      if (paused) {
        queue_.set_paused(true, loop_now());
        recorder_.save_position();
        recorder_.save_queue();
      } else if (paused.error().code != ErrorCode::unreachable) {
        stop_as(PlayState::paused, finish);  // Many renderers cannot pause a transcode.
        return;
      }
      finish(paused);
    });
  });
}

void Player::resume(const Done& done) {
  submit_for_queue(starts_.hold(done), [this](const Done& finish) {
    if (queue_.state() == PlayState::finished) {
      jump(0, {}, finish);
    } else if (!queue_.is_loaded() ||
               (queue_.is_transcoded() && queue_.has_paused_long(loop_now()))) {
      // A renderer may have dropped a transcode during a long pause.
      jump(queue_.index(), queue_.position(), finish);
    } else if (queue_.state() == PlayState::paused) {
      remote_.play(on_success(finish, [this, finish] {
        queue_.set_paused(false, loop_now());
        finish({});
      }));
    } else {
      finish({});
    }
  });
}

void Player::next(const Done& done) {
  submit_for_queue(starts_.hold(done), [this](const Done& finish) {
    if (queue_.has_next()) {
      jump(queue_.index() + 1, {}, finish);
    } else {
      finish(Error{ErrorCode::not_found, "this is the last track of the queue"});
    }
  });
}

void Player::previous(const Done& done) {
  submit_for_queue(starts_.hold(done), [this](const Done& finish) {
    jump(queue_.index() == 0 ? 0 : queue_.index() - 1, {}, finish);
  });
}

void Player::stop(const Done& done) {
  const auto release_anyway = [this, done](const Result<void>& stopped) {
    if (queue_.is_loaded() || queue_.state() == PlayState::paused) {
      release(PlayState::stopped);
    }
    done(stopped);
  };
  commands_.submit(release_anyway, [this](const Done& finish) {
    queue_.is_loaded() ? remote_.stop(finish) : finish({});
  });
}

void Player::seek(Millis position, const Done& done) {
  submit_for_queue(starts_.hold(done), [this, position](const Done& finish) {
    const auto arrive = [this, position, finish] {
      queue_.sought(position, loop_now());
      recorder_.save_position();
      finish({});
    };
    const bool needs_new_stream = !queue_.is_loaded() || queue_.is_transcoded();
    const bool seeks_now = queue_.state() == PlayState::paused && remote_.seeks_in_pause();
    if (queue_.duration() != Millis(0) && position >= queue_.duration()) {
      finish(Error{ErrorCode::value_invalid,
                   fmt::format("{} is past the end of the track, which lasts {}",
                               clock_text(position), clock_text(queue_.duration()))});
    } else if (needs_new_stream && queue_.state() == PlayState::paused) {
      stop_as(PlayState::paused, on_success(finish, arrive));
    } else if (needs_new_stream) {
      jump(queue_.index(), position, finish);
    } else if (!seeks_now && queue_.defer_seek(position, loop_now())) {
      recorder_.save_position();
      finish({});
    } else {
      remote_.seek(position, on_success(finish, arrive));
    }
  });
}

void Player::choose_tracks(const TrackWishes& wishes, const Done& done) {
  submit_for_queue(starts_.hold(done), [this, wishes](const Done& finish) {
    if (const auto checked = check_wishes(queue_.current(), wishes); !checked) {
      finish(checked);
      return;
    }
    wishes_ = {wishes.sound.empty() ? wishes_.sound : wishes.sound,
               wishes.subtitles.empty() ? wishes_.subtitles : wishes.subtitles};
    jump(queue_.index(), queue_.position(), finish);
  });
}

void Player::volume(std::optional<unsigned> level, const media::Reply<unsigned>& reply) {
  const auto report_failure = [reply](const Result<void>& outcome) {
    if (!outcome) {
      reply(outcome.error());
    }
  };
  commands_.submit(report_failure, [this, level, reply](const Done& finish) {
    remote_.volume(level, [reply, finish](const Result<unsigned>& reported) {
      reply(reported);
      finish({});
    });
  });
}

void Player::submit_for_queue(const Done& done, Work work) {
  commands_.submit(done, [this, run = std::move(work)](const Done& finish) {
    if (queue_.tracks().empty()) {
      finish(Error{ErrorCode::not_found,
                   fmt::format("Hearth plays nothing on {}: use `hearth play`", renderer().name)});
    } else {
      run(finish);
    }
  });
}

void Player::poll(const Done& done) {
  remote_.poll([this, done](Result<Observation> seen) {
    if (seen) {
      answered_at_ = loop_now();
    } else if (queue_.is_loaded() && loop_now() - answered_at_ > silence_patience) {
      fail(seen.error());
    }
    if (!seen || !queue_.is_loaded()) {
      done(seen ? Result<void>() : seen.error());
      return;
    }
    seen.value().is_unfetched = !remote_.has_fetched(queue_.current().id);
    // A failure of the reaction shows in the state. It is not that of the command.
    react(seen.value(), [done](const Result<void>& /*reacted*/) { done({}); });
  });
}

std::optional<Millis> Player::on_idle() {
  if (queue_.state() == PlayState::paused || (queue_.is_loaded() && queue_.has_begun())) {
    starts_.settle({});
  } else if (!queue_.is_loaded()) {
    starts_.settle(Error{ErrorCode::not_convertible,
                         renderer().name + " was stopped or taken over before it played"});
  }
  return queue_.is_loaded() ? std::optional(queue_.poll_delay()) : std::nullopt;
}

void Player::react(const Observation& seen, const Done& done) {
  switch (queue_.observe(seen, loop_now())) {
    case Verdict::continues:
      queue_.state() == PlayState::paused ? recorder_.save_position()
                                          : recorder_.save_position_if_due();
      break;
    case Verdict::seek_due:
      remote_.seek(queue_.position(), [this, done](const Result<void>& sought) {
        queue_.sought(sought ? queue_.position() : Millis(0), loop_now());
        problem_ = sought ? problem_ : reason_in(sought.error());
        done({});
      });
      return;
    case Verdict::play_due: remote_.play(done); return;
    case Verdict::next_due: announce_next(done); return;
    case Verdict::ended: advance(done); return;
    case Verdict::moved_on:
      queue_.is_ending() ? recorder_.count_play() : recorder_.leave_track();
      skipped_in_a_row_ = 0;
      queue_.move_on(seen, loop_now());
      recorder_.save_queue();
      break;
    case Verdict::unplayable:
    case Verdict::stalled: recover(seen.is_unfetched, done); return;
    case Verdict::stopped: release(PlayState::stopped); break;
    case Verdict::taken_over: release(PlayState::taken_over); break;
  }
  done({});
}

/// If a step fails, the next track is loaded when this one has ended.
void Player::announce_next(const Done& done) {
  const auto announce = [this, done](const Result<dlna::Offer>& next) {
    next ? remote_.set_next(next.value(), on_success(done,
                                                     [this, next, done] {
                                                       queue_.next_loaded(
                                                           next.value().url,
                                                           next.value().is_transcoded);
                                                       done({});
                                                     }))
         : done(next.error());
  };
  ask_home(queue_.index() + 1, on_success(done, [this, announce] {
             remote_.offer(home_, queue_.tracks().at(queue_.index() + 1), wishes_, {}, announce);
           }));
}

/// The current track does not play. If that is because of the home, the next poll leads here again.
void Player::recover(bool is_unfetched, const Done& done) {
  ask_home(queue_.index(), [this, is_unfetched, done](const Result<void>& present) {
    const auto* why = is_unfetched ? " did not fetch it; let it through this computer's firewall"
                                   : " did not play it";
    if (waits_for_home(present)) {
      done({});
    } else if (present && outage_since_) {
      load(queue_.index(), queue_.position(), done);
    } else {
      skip(present ? Error{ErrorCode::not_convertible, renderer().name + why} : present.error(),
           done);
    }
  });
}

bool Player::waits_for_home(const Result<void>& answer) {
  if (!is_outage(answer)) {
    problem_ = outage_since_ ? "" : problem_;
    return false;
  }
  outage_since_ = outage_since_.value_or(loop_now());
  problem_ = reason_in(answer.error());
  return loop_now() - *outage_since_ < silence_patience;
}

/// If the next track is not available yet, it does nothing, and the next poll leads here again.
void Player::advance(const Done& done) {
  skipped_in_a_row_ = 0;
  starts_.settle({});
  const bool delays_somebody = outage_since_ && commands_.is_awaited();
  if (delays_somebody || (!queue_.has_next() && is_collecting())) {
    done({});
    return;
  }
  if (!queue_.has_next()) {
    recorder_.count_play();
    stop_as(PlayState::finished, done);
    return;
  }
  const auto index = queue_.index() + 1;
  // Some renderers report PLAYING for a URL that they cannot fetch, so the home is asked first.
  ask_home(index, [this, index, done](const Result<void>& present) {
    if (waits_for_home(present)) {
      done({});
      return;
    }
    recorder_.count_play();
    queue_.select(index, {});
    present ? load(index, {}, done) : skip(present.error(), done);
  });
}

void Player::replace_queue(const PlayRequest& request, const TrackBatch& batch, const Done& done) {
  remote_.prepare(on_success(done, [this, request, batch, done] {
    if (queue_.is_loaded()) {
      recorder_.stop_track();
    }
    recorder_.reset();
    home_ = request.home;
    wishes_ = request.wishes;
    queue_ = {};
    queue_.append(batch.tracks);
    problem_.clear();
    skipped_in_a_row_ = 0;
    collector_ = batch.is_last ? nullptr : incoming_;
    incoming_.reset();
    // The old URLs die after the renderer has let go of them, so that it shows no error.
    remote_.stop([this, batch, done](const Result<void>& /*stopped*/) {
      remote_.withdraw();
      queue_.select(batch.index, batch.start);
      // Only now is this flag fresh. Later tracks and later tries ask the home.
      if (queue_.current().context.is_unavailable) {
        skip({ErrorCode::item_unavailable, {}}, done);
      } else {
        load(batch.index, batch.start, done);
      }
      collect_more();
    });
  }));
}

void Player::collect_more() {
  const auto collector = collector_;
  if (!collector) {
    return;
  }
  collector->more([this](const Result<TrackBatch>& batch) {
    if (batch) {
      queue_.append(batch.value().tracks);
    } else {
      problem_ = "the queue is incomplete: " + reason_in(batch.error());
    }
    if (!batch || batch.value().is_last) {
      collector_.reset();
      recorder_.save_queue();
    }
    collect_more();
  });
}

/// Succeeds if the home answers and still has the track.
void Player::ask_home(std::size_t index, const Done& done) {
  const auto judge = [done](const Result<home::Item>& item) {
    if (item && item.value().context.is_unavailable) {
      done(Error{ErrorCode::item_unavailable, {}});
    } else {
      done(item ? Result<void>() : item.error());
    }
  };
  source_.show(home_, queue_.tracks().at(index).id,
                       media::with_deadline<home::Item>(loop_, judge));
}

/// Loads a track for a person, who should hear of an offline home now.
void Player::jump(std::size_t index, Millis start, const Done& done) {
  ask_home(index, [this, index, start, done](const Result<void>& present) {
    if (is_outage(present)) {
      done(present);
      return;
    }
    if (index != queue_.index() && queue_.is_loaded()) {
      recorder_.leave_track();
    }
    problem_.clear();
    skipped_in_a_row_ = 0;
    queue_.select(index, start);
    present ? load(index, start, done) : skip(present.error(), done);
  });
}

void Player::load(std::size_t index, Millis start, const Done& done) {
  queue_.select(index, start);
  outage_since_.reset();
  const auto on_offer = [this, done](const Result<dlna::Offer>& offer) {
    if (!offer) {
      skip(offer.error(), done);
      return;
    }
    offer_ = offer.value();
    const Done on_started = [this, done](const Result<void>& started) {
      if (!started) {
        skip(started.error(), done);
        return;
      }
      if (offer_.is_transcoded) {
        queue_.select(queue_.index(), Millis(offer_.rendition.start_ms));
      }
      queue_.loaded(offer_.url, offer_.is_transcoded, loop_now());
      recorder_.save_queue();
      done({});
    };
    remote_.stop(on_success(on_started, [this, on_started] { remote_.start(offer_, on_started); }));
  };
  remote_.offer(home_, queue_.current(), wishes_, queue_.position(), on_offer);
}

/// Goes on with the next track, unless that would fail for the same reason.
void Player::skip(const Error& why, const Done& done) {
  const Error named{why.code,
                    fmt::format("cannot play \"{}\": {}", queue_.current().title, reason_in(why))};
  if (kind_of(why.code) == ErrorKind::transient || !queue_.has_next() ||
      ++skipped_in_a_row_ == skips_max) {
    fail(named);
    done(named);
    return;
  }
  problem_ = named.detail;
  recorder_.reset();
  queue_.select(queue_.index() + 1, {});
  ask_home(queue_.index(), [this, done](const Result<void>& present) {
    present ? load(queue_.index(), {}, done) : skip(present.error(), done);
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
  queue_.unload(state);
  remote_.withdraw();
  if (was_loaded && state != PlayState::finished) {
    state == PlayState::stopped ? recorder_.stop_track() : recorder_.save_position();
  }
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
