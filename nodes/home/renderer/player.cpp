#include "nodes/home/renderer/player.hpp"

#include "nodes/home/media/reply_deadline.hpp"
#include "nodes/home/renderer/clock_text.hpp"

#include <fmt/format.h>
#include <utility>

namespace hearth::renderer {

namespace {

constexpr std::size_t commands_max = 32;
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

void Player::play(const PlayRequest& request, const Done& done) {
  submit(done, [this, request](const Done& finish) {
    incoming_ = std::make_shared<TrackCollector>(context_.loop, context_.source, request);
    incoming_->first([this, request, finish](const Result<TrackBatch>& batch) {
      batch ? replace_queue(request.home, batch.value(), finish) : finish(batch.error());
    });
  });
}

void Player::refresh(const Done& done) {
  submit(done, [](const Done& finish) { finish({}); });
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
  submit_for_queue(done, [this](const Done& finish) {
    if (queue_.state() == PlayState::finished) {
      jump(0, {}, finish);
    } else if (!queue_.is_loaded()) {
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
  submit_for_queue(done, [this](const Done& finish) {
    if (queue_.has_next()) {
      jump(queue_.index() + 1, {}, finish);
    } else {
      finish(Error{ErrorCode::not_found, "this is the last track of the queue"});
    }
  });
}

void Player::previous(const Done& done) {
  submit_for_queue(done, [this](const Done& finish) {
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
  submit(release_anyway,
         [this](const Done& finish) { queue_.is_loaded() ? remote_.stop(finish) : finish({}); });
}

void Player::seek(Millis position, const Done& done) {
  submit_for_queue(done, [this, position](const Done& finish) {
    const auto arrive = [this, position, finish] {
      queue_.sought(position, loop_now());
      recorder_.save_position();
      finish({});
    };
    const bool needs_new_stream = !queue_.is_loaded() || queue_.is_transcoded();
    if (queue_.duration() != Millis(0) && position >= queue_.duration()) {
      finish(Error{ErrorCode::value_invalid,
                   fmt::format("{} is past the end of the track, which lasts {}",
                               clock_text(position), clock_text(queue_.duration()))});
    } else if (needs_new_stream && queue_.state() == PlayState::paused) {
      stop_as(PlayState::paused, on_success(finish, arrive));
    } else if (needs_new_stream) {
      jump(queue_.index(), position, finish);
    } else if (queue_.defer_seek(position, loop_now())) {
      recorder_.save_position();
      finish({});
    } else {
      remote_.seek(position, on_success(finish, arrive));
    }
  });
}

void Player::volume(std::optional<unsigned> level, const media::Reply<unsigned>& reply) {
  const auto report_failure = [reply](const Result<void>& outcome) {
    if (!outcome) {
      reply(outcome.error());
    }
  };
  submit(report_failure, [this, level, reply](const Done& finish) {
    const auto read = [this, reply, finish] {
      remote_.volume([reply, finish](const Result<unsigned>& reported) {
        reply(reported);
        finish({});
      });
    };
    level ? remote_.set_volume(*level, on_success(finish, read)) : read();
  });
}

void Player::submit(const Done& done, Work work) {
  if (commands_.size() == commands_max) {
    done(Error{ErrorCode::overloaded, "too many commands wait for this renderer: try again"});
    return;
  }
  commands_.push_back({std::move(work), done});
  if (commands_.size() == 1) {
    run_next();
  }
}

void Player::submit_for_queue(const Done& done, Work work) {
  submit(done, [this, run = std::move(work)](const Done& finish) {
    if (queue_.tracks().empty()) {
      finish(Error{ErrorCode::not_found,
                   fmt::format("Hearth plays nothing on {}: use `hearth play`", renderer().name)});
    } else {
      run(finish);
    }
  });
}

void Player::run_next() {
  poll_timer_.reset();
  if (!commands_.empty()) {
    remote_.poll([this](const Result<Observation>& seen) { on_poll(seen); });
  } else if (queue_.is_loaded()) {
    poll_timer_ = context_.loop.after(queue_.poll_delay(), [this] {
      refresh([](const Result<void>& /*polled*/) {});
      commands_.back().is_poll = true;
    });
  }
}

void Player::on_poll(const Result<Observation>& seen) {
  if (!seen) {
    if (queue_.is_loaded() && loop_now() - answered_at_ > silence_patience) {
      fail(seen.error());
    }
    for (; !commands_.empty(); commands_.pop_front()) {
      commands_.front().done(seen.error());
    }
    run_next();
    return;
  }
  answered_at_ = loop_now();
  const auto verdict =
      queue_.is_loaded() ? queue_.observe(seen.value(), loop_now()) : Verdict::continues;
  // A failure of the reaction shows in the state. It is not that of the command.
  react(verdict, [this](const Result<void>& /*reacted*/) {
    std::exchange(commands_.front().work, nullptr)([this](const Result<void>& outcome) {
      commands_.front().done(outcome);
      commands_.pop_front();
      run_next();
    });
  });
}

void Player::react(Verdict verdict, const Done& done) {
  switch (verdict) {
    case Verdict::continues:
      if (queue_.is_loaded()) {
        queue_.state() == PlayState::paused ? recorder_.save_position()
                                            : recorder_.save_position_if_due();
      }
      break;
    case Verdict::seek_due:
      remote_.seek(queue_.position(), [this, done](const Result<void>& sought) {
        queue_.sought(sought ? queue_.position() : Millis(0), loop_now());
        problem_ = sought ? problem_ : reason_in(sought.error());
        done({});
      });
      return;
    case Verdict::ended: advance(done); return;
    case Verdict::unplayable:
    case Verdict::stalled:
      ask_home(queue_.index(), [this, done](const Result<void>& online) {
        skip(online ? Error{ErrorCode::not_convertible, renderer().name + " did not play it"}
                    : online.error(),
             done);
      });
      return;
    case Verdict::stopped: release(PlayState::stopped); break;
    case Verdict::taken_over: release(PlayState::taken_over); break;
  }
  done({});
}

/// If the next track is not available yet, it does nothing, and the next poll leads here again.
void Player::advance(const Done& done) {
  skipped_in_a_row_ = 0;
  const bool delays_somebody = outage_since_ && !commands_.front().is_poll;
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
    if (is_outage(present)) {
      outage_since_ = outage_since_.value_or(loop_now());
      problem_ = reason_in(present.error());
      if (loop_now() - *outage_since_ < silence_patience) {
        done({});
        return;
      }
    } else if (outage_since_) {
      problem_.clear();
    }
    recorder_.count_play();
    queue_.select(index, {});
    present ? load(index, {}, done) : skip(present.error(), done);
  });
}

void Player::replace_queue(const NodeId& home, const TrackBatch& batch, const Done& done) {
  remote_.sink([this, home, batch, done](const Result<std::string>& sink) {
    if (!sink) {
      done(sink.error());
      return;
    }
    if (queue_.is_loaded()) {
      recorder_.save_position();
    }
    recorder_.reset();
    sink_ = sink.value();
    home_ = home;
    queue_ = {};
    queue_.append(batch.tracks);
    problem_.clear();
    skipped_in_a_row_ = 0;
    collector_ = batch.is_last ? nullptr : incoming_;
    incoming_.reset();
    // The old URLs die after the renderer has let go of them, so that it shows no error.
    remote_.stop([this, batch, done](const Result<void>& /*stopped*/) {
      server_.reset();
      queue_.select(batch.index, batch.start);
      // Only now is this flag fresh. Later tracks and later tries ask the home.
      if (queue_.current().context.is_unavailable) {
        skip({ErrorCode::item_unavailable, {}}, done);
      } else {
        load(batch.index, batch.start, done);
      }
      collect_more();
    });
  });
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
  context_.source.show(home_, queue_.tracks().at(index).id,
                       media::with_deadline<home::Item>(context_.loop, judge));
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
  const auto offer = offer_current();
  if (!offer) {
    skip(offer.error(), done);
    return;
  }
  const Done on_started = [this, offer, done](const Result<void>& started) {
    if (!started) {
      skip(started.error(), done);
      return;
    }
    queue_.loaded(offer.value().url, offer.value().is_transcoded, loop_now());
    recorder_.save_queue();
    done({});
  };
  remote_.stop(on_success(on_started,
                          [this, offer, on_started] { remote_.start(offer.value(), on_started); }));
}

Result<dlna::Offer> Player::offer_current() {
  const auto& target = renderer();
  if (!server_) {
    dlna::MediaServerOptions options;
    options.interface = target.local_address;
    options.profiles_file = context_.profiles_file;
    options.announces = false;
    options.admit = [only = target.address](const std::string& address,
                                            const std::string& /*agent*/) {
      return address == only;
    };
    auto started =
        dlna::MediaServer::start(context_.loop, context_.glib, context_.source, std::move(options));
    if (!started) {
      return started.error();
    }
    server_ = std::move(started.value());
  }
  return server_->offer(home_, queue_.current(),
                        {target.address, target.model + ' ' + target.name, sink_},
                        static_cast<std::uint64_t>(queue_.position().count()));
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
  server_.reset();
  if (was_loaded && state != PlayState::finished) {
    recorder_.save_position();
  }
  if (was_loaded) {
    recorder_.save_queue();
  }
}

void Player::fail(const Error& why) {
  problem_ = reason_in(why);
  release(PlayState::failed);
}

}  // namespace hearth::renderer
