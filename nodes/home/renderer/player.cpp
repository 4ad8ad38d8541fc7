#include "nodes/home/renderer/player.hpp"

#include "messages/seal/random.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/media/chapter_rule.hpp"
#include "nodes/home/media/progress_rule.hpp"
#include "nodes/home/media/reply_deadline.hpp"
#include "nodes/home/renderer/clock_text.hpp"

#include <chrono>
#include <fmt/format.h>
#include <utility>

namespace hearth::renderer {

namespace {

/// Revisions and versions begin here, so that a phone's numbers from before a restart are stale.
std::uint32_t first_number() {
  const auto seconds = std::chrono::floor<std::chrono::seconds>(wall_now()).time_since_epoch();
  return static_cast<std::uint32_t>(seconds.count() % 2'000'000'000) + 1;
}

std::uint32_t shuffle_seed() {
  return static_cast<std::uint32_t>(seal::random_u64());
}

}  // namespace

Player::Player(http::EventLoop& loop, ListenerSource& source, Device& device)
    : loop_(loop),
      source_(source),
      remote_(device),
      commands_(
          loop, [this](const Done& done) { poll(done); }, [this] { return on_idle(); }),
      starts_(loop,
              [this] {
                return Error{
                    ErrorCode::timed_out,
                    fmt::format("{} has not begun to play: {}", renderer().name,
                                problem().empty() ? "see `hearth renderer status`" : problem())};
              }),
      changes_(loop, first_number()),
      queue_(first_number()) {}

std::string Player::problem() const {
  const auto obstacle = remote_.obstacle();
  return !obstacle.empty() ? obstacle : problem_.empty() ? recorder_.problem() : problem_;
}

Millis Player::position() const {
  const auto ahead = std::chrono::round<Millis>(http::EventLoop::now() - queue_.observed_at());
  return queue_.position(is_gone_ ? Millis{} : ahead);
}

std::uint32_t Player::version() {
  const auto summary =
      fmt::format("{} {} {} {} {} {} {} {} {} {} {} {} {}", static_cast<int>(queue_.state()),
                  queue_.revision(), is_gone_, is_collecting(), offer_.sound.value_or(UINT32_MAX),
                  offer_.subtitle.value_or(UINT32_MAX),
                  sleep_.at.value_or(Instant{}).time_since_epoch().count(), sleep_.is_after_track,
                  sleep_.is_after_chapter, asks_if_watching(), problem(), style_.size_percent,
                  style_.delay.count());
  changes_.update(summary, position(), queue_.state() == PlayState::playing && !is_gone_);
  return changes_.version();
}

void Player::await_change(std::uint32_t known_version, std::function<void()> answer) {
  static_cast<void>(version());
  changes_.wait(known_version, std::move(answer));
  poll_soon();
}

void Player::play(PlayRequest request, const Done& done) {
  if (request.listener.is_local()) {
    request.listener.home = request.wish.home;
  }
  commands_.submit(starts_.hold(done), [this, request](const Done& finish) {
    if (request.revision && *request.revision != queue_.revision()) {
      finish(stale_revision());
      return;
    }
    incoming_.reset();
    incoming_source_ = source_.view_of(request.listener);
    if (request.order.ids) {
      play_items(request, finish);
    } else if (request.wish.may_resume_film) {
      remote_.prepare(on_success(finish, [this, request, finish] { play_item(request, finish); }));
    } else {
      play_item(request, finish);
    }
  });
}

void Player::play_item(const PlayRequest& request, const Done& done) {
  auto wish = request.wish;
  wish.wants_one_batch = request.order.index || request.order.shuffles == true;
  wish.may_resume_film = wish.may_resume_film && remote_.shows_films();
  incoming_ = std::make_shared<media::TrackCollector>(*incoming_source_, wish, &loop_);
  incoming_->first([this, request, done](const Result<media::TrackBatch>& batch) {
    if (batch) {
      replace_queue(request, batch.value(), done);
    } else {
      done(batch.error());
    }
  });
}

/// Only the first track is looked up, so that a long list starts as soon as a short one.
void Player::play_items(const PlayRequest& request, const Done& done) {
  const auto& ids = request.order.ids.value_or(std::vector<ItemId>{});
  const bool draws = request.order.shuffles == true && !request.order.unshuffled;
  auto pinned = request;
  const auto index = request.order.index.value_or(draws ? shuffle_seed() % ids.size() : 0);
  pinned.order.index = index;
  const auto take = [this, pinned, done,
                     alive = std::weak_ptr(incoming_source_)](const Described& item) {
    if (alive.expired()) {
      return;  // The player's screen has ended.
    }
    if (item && item.value().kind != home::ItemKind::container) {
      const auto start = pinned.wish.resumes == false ? Millis{} : media::start_of(item.value());
      replace_queue(pinned, {.tracks = {item.value()}, .is_last = true, .start = start}, done);
    } else if (item) {
      done(Error{ErrorCode::value_invalid, "items must be files: give a folder as item"});
    } else if (is_outage(item)) {
      done(item.error());
    } else {
      // The home's own words would name the id, which may be of a queue that somebody has stopped.
      done(Error{item.error().code, {}});
    }
  };
  incoming_source_->show(request.wish.home, ids.at(index),
                         media::with_deadline<home::Item>(loop_, take));
}

void Player::replace_queue(const PlayRequest& request, const media::TrackBatch& batch,
                           const Done& done) {
  auto order = request.order;
  auto first = batch.index;
  if (!order.ids) {
    const bool draws = order.shuffles == true && request.wish.from.is_zero();
    first = order.index.value_or(draws ? shuffle_seed() % batch.tracks.size() : first);
    order.index = first;
    order.ids.emplace();
    for (const auto& track : batch.tracks) {
      order.ids->push_back(track.id);
    }
  }
  const auto list = TrackList{}.edited(order, shuffle_seed());
  if (!list) {
    done(list.error());
    return;
  }
  if (const auto checked = check_wishes(batch.tracks[first], request.wishes); !checked) {
    done(checked);
    return;
  }
  const auto start = request.start.value_or(first == batch.index ? batch.start : Millis{});
  const auto begin = [this, list, track = batch.tracks[first], start, request, done] {
    remote_.withdraw();
    if (listener().login.id != request.listener.login.id) {
      sleep_ = {};
    }
    source_.bind(request.listener);
    home_ = request.wish.home;
    wishes_ = request.wishes;
    style_.delay = {};
    note_touch();
    loads_paused_ = request.is_paused;
    queue_.reset(list.value());
    recorder_.begin_queue(request.list);
    queue_.select(list.value().index, track, start);
    recorder_.begin_track();
    collector_ = std::exchange(incoming_, nullptr);
    collector_source_ = incoming_source_;
    collect_more();
    enter(list.value().index, track, start, done);
  };
  incoming_ = batch.is_last ? nullptr : incoming_;
  remote_.prepare(on_success(done, [this, begin] {
    if (queue_.is_loaded()) {
      recorder_.save_position();
    }
    collector_.reset();
    stopped_.reset();
    problem_.clear();
    skipped_in_a_row_ = 0;
    // The old URLs die after the renderer has let go of them, so that it shows no error.
    remote_.stop([begin](const Result<void>& /*stopped*/) { begin(); });
  }));
}

void Player::collect_more() {
  const auto collector = collector_;
  if (!collector) {
    return;
  }
  collector->more([this](const Result<media::TrackBatch>& batch) {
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

void Player::hand_over(const Listener& listener) {
  const auto state = queue_.state();
  const bool is_at_rest = state == PlayState::stopped || state == PlayState::finished ||
                          state == PlayState::taken_over || state == PlayState::failed;
  if (is_at_rest && listener.login.id != source_.listener().login.id) {
    sleep_ = {};
    source_.bind({home_, listener.login});
    recorder_.begin_queue();
  }
}

void Player::on_behalf_of(const Listener& sender, const std::function<void()>& give) {
  sender_ = std::make_shared<const Listener>(sender);
  give();
  sender_.reset();
}

void Player::edit(std::uint32_t revision, const ListEdit& change, const Done& done) {
  submit_for_queue(done, [this, revision, change](const Done& finish) {
    const auto& old = queue_.list();
    const auto edited = revision == queue_.revision() ? old.edited(change, shuffle_seed())
                                                      : Result<TrackList>(stale_revision());
    if (!edited) {
      finish(edited.error());
      return;
    }
    const auto& list = edited.value();
    const bool is_jump = change.index && !change.ids;
    const bool starts =
        !list.ids.empty() && (is_jump || list.ids[list.index] != queue_.current().id);
    guard_.admit(list, starts, finish, [this, revision, list, starts, is_jump, finish] {
      if (revision == queue_.revision()) {  // The collector may have added tracks meanwhile.
        take_list(list, starts, is_jump, finish);
      } else {
        finish(stale_revision());
      }
    });
  });
}

void Player::take_list(const TrackList& list, bool starts, bool must_play, const Done& done) {
  const auto& editor = guard_.sender().login;
  const auto& starter = listener().login;
  recorder_.note_edit(list, editor.account == starter.account && editor.person == starter.person);
  if (list.ids.empty()) {
    stop_as(PlayState::stopped, [this, done](const Result<void>& stopped) {
      empty_queue();
      done(stopped);
    });
  } else if (starts) {
    change_track(list, must_play, done);
  } else {
    queue_.set_list(list);
    recorder_.save_queue();
    review_next(done);
  }
}

void Player::change_track(const TrackList& list, bool must_play, const Done& done) {
  const auto on_item = [this, list, must_play, done,
                        revision = queue_.revision()](const Described& item) {
    if (is_outage(item)) {
      done(item.error());
      return;
    }
    // The collector may have added tracks meanwhile.
    if (revision != queue_.revision()) {
      done(stale_revision());
      return;
    }
    if (queue_.is_loaded()) {
      recorder_.save_position();
    }
    const bool is_still = !queue_.is_loaded() || queue_.state() == PlayState::paused;
    loads_paused_ = (is_still && !must_play) || holds_slide();
    problem_.clear();
    skipped_in_a_row_ = 0;
    queue_.set_list(list);
    enter(list.index, item, std::nullopt, done);
  };
  ask_home(list.ids[list.index], on_item);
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
    guard_.note_pause();
    remote_.pause([this, finish](const Result<void>& paused) {
      if (paused) {
        recorder_.save_position();
        queue_.set_paused(true, http::EventLoop::now());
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
  submit_for_track(starts_.hold(done), [this](const Done& finish) {
    if (queue_.state() == PlayState::finished) {
      jump(0, std::nullopt, finish);
    } else if (!queue_.is_loaded() ||
               (queue_.is_transcoded() && queue_.has_paused_long(http::EventLoop::now()))) {
      // A renderer may have dropped a transcode during a long pause.
      jump(queue_.list().index, queue_.position(), finish);
    } else if (queue_.state() == PlayState::paused) {
      remote_.play(on_success(finish, [this, finish] {
        queue_.set_paused(false, http::EventLoop::now());
        finish({});
      }));
    } else {
      finish({});
    }
  });
}

void Player::next(const Done& done) {
  submit_for_queue(starts_.hold(done), [this](const Done& finish) {
    if (const auto place = media::next_place(queue_.current(), position())) {
      move_to(*place, finish);
    } else if (const auto index = queue_.next()) {
      jump(*index, std::nullopt, finish);
    } else {
      finish(Error{ErrorCode::not_found, "this is the last track of the queue"});
    }
  });
}

void Player::previous(PreviousBy asker, const Done& done) {
  submit_for_queue(starts_.hold(done), [this, asker](const Done& finish) {
    const auto place = media::previous_place(queue_.current(), position());
    if (place && (asker == PreviousBy::key || media::steps_by_chapter(queue_.current()))) {
      move_to(*place, finish);
    } else {
      const auto index = queue_.list().index;
      jump(index == 0 ? 0 : index - 1, std::nullopt, finish);
    }
  });
}

void Player::halt(const Done& done) {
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

void Player::stop(const Done& done) {
  halt([this, done](const Result<void>& stopped) {
    // A refusal for too many commands comes while another one is at work on the queue.
    const auto& list = queue_.list();
    if (!list.ids.empty() && (stopped || stopped.error().code != ErrorCode::overloaded)) {
      const bool has_finished = queue_.state() == PlayState::finished;
      stopped_ = {
          .wish = {.home = home_},
          .order = {list.ids, has_finished ? 0 : list.index, list.repeat, {}, list.unshuffled},
          .start = has_finished ? Millis{} : queue_.position(),
          .wishes = wishes_};
      empty_queue();
    }
    done(stopped);
  });
}

void Player::close() {
  halt([this](const Result<void>& /*stopped*/) {
    is_gone_ = true;
    changes_.update("closed", position(), false);
  });
}

void Player::empty_queue() {
  collector_.reset();
  sleep_ = {};
  problem_.clear();
  queue_.reset({});
  queue_.unload(PlayState::stopped);
}

void Player::seek(Millis position, const Done& done) {
  submit_for_queue(starts_.hold(done),
                   [this, position](const Done& finish) { move_to(position, finish); });
}

void Player::move_to(Millis position, const Done& done) {
  guard_.admit_start(queue_.list().index, done,
                     [this, position, done] { move_now(position, done); });
}

void Player::move_now(Millis position, const Done& done) {
  const auto arrive = [this, position, done] {
    queue_.sought(position, http::EventLoop::now());
    recorder_.save_position();
    done({});
  };
  const bool needs_new_stream = !queue_.is_loaded() || queue_.is_transcoded();
  const bool seeks_now = queue_.state() == PlayState::paused && remote_.seeks_in_pause();
  if (queue_.duration() != Millis(0) && position >= queue_.duration()) {
    done(Error{ErrorCode::value_invalid,
               fmt::format("{} is past the end of the track, which lasts {}", clock_text(position),
                           clock_text(queue_.duration()))});
  } else if (needs_new_stream && queue_.state() == PlayState::paused) {
    stop_as(PlayState::paused, on_success(done, arrive));
  } else if (needs_new_stream) {
    jump(queue_.list().index, position, done);
  } else if (!seeks_now && queue_.defer_seek(position, http::EventLoop::now())) {
    recorder_.save_position();
    done({});
  } else {
    remote_.seek(position, on_success(done, arrive));
  }
}

void Player::set_sleep(const Sleep& sleep, const Done& done) {
  submit_for_queue(done, [this, sleep](const Done& finish) {
    sleep_ = sleep;
    review_next(finish);
  });
}

void Player::set_subtitle_style(const SubtitleStyle& style, const Done& done) {
  commands_.submit(done, [this, style](const Done& finish) {
    style_ = style;
    finish({});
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
  commands_.submit(done, [this, run = std::move(work),
                          sender = std::exchange(sender_, nullptr)](const Done& finish) {
    guard_.begin(sender);
    if (queue_.list().ids.empty()) {
      finish(no_queue_on(renderer().name));
    } else {
      run(finish);
    }
  });
}

void Player::submit_for_track(const Done& done, Work work) {
  submit_for_queue(done, [this, run = std::move(work)](const Done& finish) {
    guard_.admit_start(queue_.list().index, finish, [run, finish] { run(finish); });
  });
}

}  // namespace hearth::renderer
