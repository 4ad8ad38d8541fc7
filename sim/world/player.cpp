#include "sim/world/player.hpp"

#include <algorithm>
#include <utility>

namespace hearth::sim {

namespace {

using namespace std::chrono_literals;

constexpr Millis play_step{250};

Millis since(Instant begin, Instant now) {
  return std::chrono::duration_cast<Millis>(now - begin);
}

}  // namespace

template <class Action>
void Player::later(std::chrono::nanoseconds delay, Action action) {
  ports_.timers->after(delay, [this, alive = std::weak_ptr(alive_), action = std::move(action)] {
    if (!alive.expired() && !over_) {
      action();
    }
  });
}

Player::Player(PlayerPorts ports, PlaybackStart start, double rate, std::function<void()> ended)
    : ports_(std::move(ports)),
      start_(start),
      rate_(rate),
      ended_(std::move(ended)),
      policy_(ports_.timers->now()),
      offset_(start.offset),
      asked_at_(ports_.timers->now()),
      heard_at_(asked_at_) {
  policy_.set_needed_rate(static_cast<std::uint64_t>(rate));
  ports_.observer->playback_asked(start_);
  plan();
  later(play_step, [this] { play(); });
}

Player::~Player() {
  disconnect();
}

void Player::plan() {
  home::StreamRequest request;
  request.item = start_.item;
  request.version = header_ ? header_->version : ItemVersion{};
  request.offset = offset_;
  request.end = end_offset_;
  ports_.plan(policy_.question(start_.home, request),
              [this, alive = std::weak_ptr(alive_),
               number = ++attempt_number_](Result<client::Answer> answer) {
                if (!alive.expired() && !over_ && number == attempt_number_) {
                  on_plan(std::move(answer));
                }
              });
}

void Player::on_plan(Result<client::Answer> answer) {
  if (!answer) {
    on_broken({answer.error(), client::worth_retrying(answer.error().code)});
    return;
  }
  auto& plan = std::get<client::StreamPlan>(answer.value());
  ports_.paths->route(plan);
  policy_.planned(plan.route, ports_.timers->now());
  later(client::ResumePolicy::watch_after, [this] { watch(policy_.watch(start_.home)); });
  link::DataRequest request{
      {plan.data, plan.data_key},
      plan.home,
      relay::OpenStream{plan.home, plan.ticket, plan.sealed_request},
      plan.route.direct ? limits::stream_silence_max : client::stream_opening_max};
  machine_.emplace(std::move(plan));
  lease_ = ports_.pool->open(std::move(request),
                             [this](Result<OpenedData> opened) { on_opened(std::move(opened)); });
}

void Player::on_opened(Result<OpenedData> opened) {
  if (!opened) {
    on_broken({opened.error(), client::worth_retrying(opened.error().code)});
    return;
  }
  SocketHandlers handlers;
  handlers.bytes = [this](const Bytes& bytes) { step(client::DataArrived{bytes}); };
  handlers.finished = [this] { step(client::DataClosed{}); };
  handlers.closed = [this] { step(client::DataClosed{}); };
  socket_ = std::move(opened.value().socket);
  socket_->hand_to(std::move(handlers));
  step(client::DataConnected{opened.value().ordered_at});
  if (!opened.value().unread.empty()) {
    step(client::DataArrived{opened.value().unread});
  }
  tick();
}

void Player::watch(const std::optional<client::PlanStream>& question) {
  if (question) {
    ports_.plan(*question, [this, alive = std::weak_ptr(alive_),
                            asked = *question](const Result<client::Answer>& answer) {
      const auto lost = alive.expired() || over_ ? std::nullopt : policy_.watched(asked, answer);
      if (lost) {
        on_broken(*lost);
      }
    });
  }
}

void Player::tick() {
  step(client::ReceiverTick{});
  if (socket_) {
    later(client::receiver_tick, [this, number = attempt_number_] {
      if (number == attempt_number_) {
        tick();
      }
    });
  }
}

void Player::step(const client::ReceiverInput& input) {
  if (!over_ && socket_) {
    on_effects(machine_->step(input, ports_.timers->now()));
  }
}

void Player::on_effects(client::ReceiverEffects effects) {
  if (!effects.send.empty()) {
    socket_->send(std::move(effects.send));
  }
  if (effects.header && !header_) {
    header_ = effects.header;
    end_offset_ = header_->size;
    ports_.observer->playback_began(start_.playback, since(asked_at_, ports_.timers->now()));
  }
  for (auto& bytes : effects.media) {
    on_media(std::move(bytes));
  }
  if (effects.finished) {
    socket_.reset();
    ports_.observer->playback_ended(start_.playback);
    end();
  } else if (effects.broken) {
    on_broken(*effects.broken);
  } else if (effects.pace || effects.header || !effects.media.empty()) {
    weigh_path(effects.pace);
  }
}

/// Leaves a path that is too slow, or one that is not the best any more.
void Player::weigh_path(std::optional<std::uint64_t> pace) {
  const auto now = ports_.timers->now();
  const auto route = policy_.route().value();
  std::optional<client::StreamBroken> leave;
  if (pace) {
    policy_.paced(*pace);
    leave = policy_.too_slow(now);
    if (leave) {
      ports_.paths->was_slow(route, *pace);
    }
  } else if (ports_.paths->choice().is_better_than(route, now)) {
    leave = policy_.move(now);
  }
  if (leave) {
    on_broken(*leave);
  } else {
    watch(policy_.follow_up(start_.home, now));
  }
}

/// What is under way is not wanted any more, so the connection is reset.
void Player::disconnect() {
  if (const auto socket = std::exchange(socket_, nullptr)) {
    socket->close(true);
  }
  lease_.reset();
  machine_.reset();
}

void Player::on_media(Bytes bytes) {
  const auto now = ports_.timers->now();
  if (std::exchange(broken_, false)) {
    ports_.observer->playback_resumed(start_.playback, since(heard_at_, now));
  }
  heard_at_ = now;
  policy_.received(bytes.size(), now);
  ports_.paths->used();
  ports_.observer->bytes_played(start_.playback, header_->version, offset_, bytes);
  offset_ += bytes.size();
}

void Player::on_broken(const client::StreamBroken& broken) {
  disconnect();
  if (const auto& route = policy_.route()) {
    ports_.paths->broke(*route, broken);
  }
  const auto next = policy_.after_break(broken, ports_.timers->now());
  if (next.step == client::Resume::Step::rest) {
    rests_after_ = broken.error;
    return;
  }
  tell_break(broken.error);
  if (next.step == client::Resume::Step::give_up) {
    ports_.observer->playback_failed(start_.playback, broken.error);
    end();
    return;
  }
  later(next.delay, [this] { plan(); });
}

void Player::tell_break(const Error& error) {
  broken_ = header_.has_value();
  ports_.observer->playback_broke(start_.playback, error);
}

/// Takes what a film of this bit rate takes.
void Player::play() {
  const auto want =
      static_cast<std::uint64_t>(rate_ * 0.001 * static_cast<double>(play_step.count()));
  const auto bytes = std::min(want, policy_.untaken());
  if (header_) {
    ports_.observer->player_went_on(start_.playback, bytes < want && offset_ < end_offset_);
  }
  const auto now = ports_.timers->now();
  const auto taken = policy_.taken(bytes, now);
  if (taken.of_connection > 0) {
    step(client::MediaTaken{taken.of_connection});
  }
  if (taken.resumes) {
    heard_at_ = broken_ ? heard_at_ : now;  // Nobody waited for bytes during the rest.
    tell_break(rests_after_);
    plan();
  }
  later(play_step, [this] { play(); });
}

void Player::end() {
  if (!std::exchange(over_, true)) {
    ended_();
  }
}

}  // namespace hearth::sim
