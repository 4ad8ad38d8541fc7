#include "nodes/home/renderer/player.hpp"

#include "messages/seal/random.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/media/chapter_rule.hpp"
#include "nodes/home/media/progress_rule.hpp"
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

/// The work of a command that has nothing to wait for.
Task<> no_work() {
  co_return {};
}

Task<> report_volume(Task<unsigned> asked, const media::Reply<unsigned>& reply) {
  const auto level = co_await std::move(asked);
  reply(level);
  co_return {};
}

/// Of a list of ids, only the first track to play is looked up, so that a long list starts as soon
/// as a short one.
Result<media::TrackBatch> batch_of(const Result<home::Item>& item, const media::PlayWish& wish) {
  if (!item) {
    // The home's own words would name the id, which may be of a queue that somebody has stopped.
    return is_outage(item) ? item.error() : Error{item.error().code, {}};
  }
  if (item.value().kind == home::ItemKind::container) {
    return Error{ErrorCode::value_invalid, "items must be files: give a folder as item"};
  }
  const auto start = wish.resumes == false ? Millis{} : media::start_of(item.value());
  return media::TrackBatch{.tracks = {item.value()}, .is_last = true, .start = start};
}

}  // namespace

Player::Player(http::EventLoop& loop, ListenerSource& source, Device& device)
    : loop_(loop),
      source_(source),
      remote_(device),
      commands_(
          loop, [this] { return poll(); }, [this] { return on_idle(); }),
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
  commands_.submit(starts_.hold(done), [this, request] { return run_play(request); });
}

Task<> Player::run_play(PlayRequest request) {
  if (request.revision && *request.revision != queue_.revision()) {
    co_return stale_revision();
  }
  Collection rest{source_.view_of(request.listener)};
  auto& order = request.order;
  media::TrackBatch batch;
  if (order.ids) {
    const bool draws = order.shuffles == true && !order.unshuffled;
    order.index = order.index.value_or(draws ? shuffle_seed() % order.ids->size() : 0);
    const media::Library library(*rest.source, request.wish.home);
    const auto item =
        co_await media::with_deadline(loop_, library.show(order.ids->at(*order.index))).result();
    batch = co_await batch_of(item, request.wish);
  } else {
    auto wish = request.wish;
    wish.wants_one_batch = order.index || order.shuffles == true;
    if (wish.may_resume_film) {
      co_await remote_.prepare();
      wish.may_resume_film = remote_.shows_films();
    }
    auto collector = std::make_unique<media::TrackCollector>(*rest.source, wish, &loop_);
    batch = co_await collector->first();
    rest.collector = batch.is_last ? nullptr : std::move(collector);
  }
  co_await replace_queue(request, batch, std::move(rest));
  co_return {};
}

Task<> Player::replace_queue(const PlayRequest& request, const media::TrackBatch& batch,
                             Collection rest) {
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
  const TrackList none;
  const auto list = co_await none.edited(order, shuffle_seed());
  const Described track = batch.tracks[first];
  co_await check_wishes(track.value(), request.wishes);
  const auto start = request.start.value_or(first == batch.index ? batch.start : Millis{});

  co_await remote_.prepare();
  if (queue_.is_loaded()) {
    recorder_.save_position();
  }
  collecting_ = {};
  stopped_.reset();
  problem_.clear();
  skipped_in_a_row_ = 0;
  // The old URLs die after the renderer has let go of them, so that it shows no error.
  static_cast<void>(co_await remote_.stop().result());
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
  queue_.reset(list);
  recorder_.begin_queue(request.list);
  queue_.select(list.index, track.value(), start);
  recorder_.begin_track();
  collecting_ = collect(std::move(rest));
  co_await enter(list.index, track, start);
  co_return {};
}

Task<> Player::collect(Collection rest) {
  while (rest.collector) {
    const auto batch = co_await rest.collector->more().result();
    if (batch) {
      queue_.append(batch.value().tracks);
    } else {
      problem_ = "the queue is incomplete: " + reason_in(batch.error());
    }
    if (!batch || batch.value().is_last) {
      rest.collector.reset();
      recorder_.save_queue();
    }
  }
  co_return {};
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
  submit_for_queue(done, [this, revision, change] { return run_edit(revision, change); });
}

Task<> Player::run_edit(std::uint32_t revision, const ListEdit& change) {
  if (revision != queue_.revision()) {
    co_return stale_revision();
  }
  const auto list = co_await queue_.list().edited(change, shuffle_seed());
  const bool is_jump = change.index && !change.ids;
  const bool starts = !list.ids.empty() && (is_jump || list.ids[list.index] != queue_.current().id);
  co_await guard_.admit(list, starts);
  // The collector may have added tracks meanwhile.
  if (revision != queue_.revision()) {
    co_return stale_revision();
  }
  const auto& editor = guard_.sender().login;
  const auto& starter = listener().login;
  recorder_.note_edit(list, editor.account == starter.account && editor.person == starter.person);
  if (list.ids.empty()) {
    const auto stopped = co_await stop_as(PlayState::stopped).result();
    empty_queue();
    co_return stopped;
  }
  if (starts) {
    co_return co_await change_track(list, is_jump).result();
  }
  queue_.set_list(list);
  recorder_.save_queue();
  co_return co_await review_next().result();
}

Task<> Player::change_track(const TrackList& list, bool must_play) {
  const auto revision = queue_.revision();
  const auto item = co_await ask_home(list.ids[list.index]).result();
  if (is_outage(item)) {
    co_return item.error();
  }
  // The collector may have added tracks meanwhile.
  if (revision != queue_.revision()) {
    co_return stale_revision();
  }
  if (queue_.is_loaded()) {
    recorder_.save_position();
  }
  const bool is_still = !queue_.is_loaded() || queue_.state() == PlayState::paused;
  loads_paused_ = (is_still && !must_play) || holds_slide();
  problem_.clear();
  skipped_in_a_row_ = 0;
  queue_.set_list(list);
  co_return co_await enter(list.index, item, std::nullopt).result();
}

void Player::refresh(const Done& done) {
  commands_.submit(done, no_work);
}

void Player::pause(const Done& done) {
  submit_for_queue(done, [this] { return run_pause(); });
}

Task<> Player::run_pause() {
  if (!queue_.is_loaded() || queue_.state() == PlayState::paused) {
    co_return {};
  }
  guard_.note_pause();
  const auto paused = co_await remote_.pause().result();
  if (paused) {
    recorder_.save_position();
    queue_.set_paused(true, http::EventLoop::now());
    recorder_.save_queue();
  } else if (paused.error().code != ErrorCode::unreachable) {
    // Many renderers cannot pause a transcode.
    co_return co_await stop_as(PlayState::paused).result();
  }
  co_return paused;
}

void Player::resume(const Done& done) {
  submit_for_queue(starts_.hold(done), [this] { return run_resume(); });
}

Task<> Player::run_resume() {
  co_await guard_.admit_start(queue_.list().index);
  if (queue_.state() == PlayState::finished) {
    co_await jump(0, std::nullopt);
  } else if (!queue_.is_loaded() ||
             (queue_.is_transcoded() && queue_.has_paused_long(http::EventLoop::now()))) {
    // A renderer may have dropped a transcode during a long pause.
    co_await jump(queue_.list().index, queue_.position());
  } else if (queue_.state() == PlayState::paused) {
    co_await remote_.play();
    queue_.set_paused(false, http::EventLoop::now());
  }
  co_return {};
}

void Player::next(const Done& done) {
  submit_for_queue(starts_.hold(done), [this] { return run_next(); });
}

Task<> Player::run_next() {
  if (const auto place = media::next_place(queue_.current(), position())) {
    co_return co_await run_seek(*place).result();
  }
  if (const auto index = queue_.next()) {
    co_return co_await jump(*index, std::nullopt).result();
  }
  co_return Error{ErrorCode::not_found, "this is the last track of the queue"};
}

void Player::previous(PreviousBy asker, const Done& done) {
  submit_for_queue(starts_.hold(done), [this, asker] {
    const auto place = media::previous_place(queue_.current(), position());
    if (place && (asker == PreviousBy::key || media::steps_by_chapter(queue_.current()))) {
      return run_seek(*place);
    }
    const auto index = queue_.list().index;
    return jump(index == 0 ? 0 : index - 1, std::nullopt);
  });
}

void Player::halt(const Done& done) {
  const auto release_anyway = [this, done](const Result<void>& stopped) {
    if (queue_.is_loaded() || queue_.state() == PlayState::paused) {
      release(PlayState::stopped);
    }
    done(stopped);
  };
  commands_.submit(release_anyway, [this] { return stop_device(); });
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
  collecting_ = {};
  sleep_ = {};
  problem_.clear();
  queue_.reset({});
  queue_.unload(PlayState::stopped);
}

void Player::seek(Millis position, const Done& done) {
  submit_for_queue(starts_.hold(done), [this, position] { return run_seek(position); });
}

Task<> Player::run_seek(Millis position) {
  co_await guard_.admit_start(queue_.list().index);
  if (queue_.duration() != Millis(0) && position >= queue_.duration()) {
    co_return Error{ErrorCode::value_invalid,
                    fmt::format("{} is past the end of the track, which lasts {}",
                                clock_text(position), clock_text(queue_.duration()))};
  }
  const bool needs_new_stream = !queue_.is_loaded() || queue_.is_transcoded();
  const bool seeks_now = queue_.state() == PlayState::paused && remote_.seeks_in_pause();
  if (needs_new_stream && queue_.state() == PlayState::paused) {
    co_await stop_as(PlayState::paused);
  } else if (needs_new_stream) {
    co_return co_await jump(queue_.list().index, position).result();
  } else if (!seeks_now && queue_.defer_seek(position, http::EventLoop::now())) {
    recorder_.save_position();
    co_return {};
  } else {
    co_await remote_.seek(position);
  }
  queue_.sought(position, http::EventLoop::now());
  recorder_.save_position();
  co_return {};
}

void Player::set_sleep(const Sleep& sleep, const Done& done) {
  submit_for_queue(done, [this, sleep] {
    sleep_ = sleep;
    return review_next();
  });
}

void Player::set_subtitle_style(const SubtitleStyle& style, const Done& done) {
  commands_.submit(done, [this, style] {
    style_ = style;
    return no_work();
  });
}

void Player::volume(std::optional<unsigned> level, const media::Reply<unsigned>& reply) {
  const auto report_failure = [reply](const Result<void>& outcome) {
    if (!outcome) {
      reply(outcome.error());
    }
  };
  commands_.submit(report_failure,
                   [this, level, reply] { return report_volume(remote_.volume(level), reply); });
}

void Player::submit_for_queue(const Done& done, Work work) {
  commands_.submit(done, [this, run = std::move(work), sender = std::exchange(sender_, nullptr)] {
    guard_.begin(sender);
    return run_on_queue(run);
  });
}

Task<> Player::run_on_queue(const Work& work) {
  if (queue_.list().ids.empty()) {
    co_return no_queue_on(renderer().name);
  }
  co_return co_await work().result();
}

}  // namespace hearth::renderer
