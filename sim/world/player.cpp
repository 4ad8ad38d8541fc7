#include "sim/world/player.hpp"

#include "sim/drill/probe_meter.hpp"

#include <algorithm>
#include <utility>

namespace hearth::sim {

namespace {

using namespace std::chrono_literals;

constexpr Millis play_step{250};

Millis since(Instant begin, Instant now) {
  return std::chrono::duration_cast<Millis>(now - begin);
}

std::uint64_t bytes_for(Millis time, double rate) {
  return static_cast<std::uint64_t>(rate * 0.001 * static_cast<double>(time.count()));
}

/// The start buffer lies within the stream's credit, so it adds nothing to what bridges an outage.
/// The fetcher brings no more than that credit before the first bytes are taken.
std::uint64_t start_bytes(double rate) {
  return std::min(bytes_for(drill::ProbeMeter::start_buffer, rate),
                  client::ResumePolicy::full_bytes);
}

}  // namespace

Player::Player(const std::shared_ptr<client::HomePaths>& paths, Observer& observer,
               PlaybackStart start, double rate, std::function<void()> ended)
    : port_(paths->port()),
      observer_(observer),
      start_(start),
      rate_(rate),
      ended_(std::move(ended)),
      offset_(start.offset),
      asked_at_(port_.now()),
      heard_at_(asked_at_) {
  observer_.playback_asked(start_);
  home::StreamRequest request;
  request.item = start_.item;
  request.offset = offset_;
  fetcher_ = std::make_shared<client::StreamFetcher>(paths, client::FetchOrder{request}, *this);
  fetcher_->start();
}

Player::~Player() {
  fetcher_->cancel();
}

void Player::on_header(const home::StreamHeader& header) {
  header_ = header;
  observer_.playback_began(start_.playback, since(asked_at_, port_.now()));
}

void Player::on_media(Bytes bytes) {
  const auto now = port_.now();
  if (std::exchange(broken_, false)) {
    observer_.playback_resumed(start_.playback, since(heard_at_, now));
  }
  heard_at_ = now;
  observer_.bytes_played(start_.playback, header_->version, offset_, bytes);
  offset_ += bytes.size();
  untaken_ += bytes.size();
  if (untaken_ >= start_bytes(rate_)) {
    start_playing();
  }
}

void Player::on_end() {
  start_playing();  // The item may be shorter than the buffer.
  observer_.playback_ended(start_.playback);
  end();
}

void Player::on_failed(const Error& error) {
  tell_break(error);
  observer_.playback_failed(start_.playback, error);
  end();
}

void Player::on_interrupted(const Error& error) {
  if (fetcher_->is_resting()) {
    rests_after_ = error;
  } else {
    tell_break(error);
  }
}

void Player::tell_break(const Error& error) {
  broken_ = header_.has_value();
  observer_.playback_broke(start_.playback, error);
}

void Player::start_playing() {
  if (!next_step_) {
    observer_.player_started(start_.playback, since(asked_at_, port_.now()));
    play_later();
  }
}

void Player::play_later() {
  next_step_ = port_.after(play_step, [this] { play(); });
}

/// Takes what a film of this bit rate takes.
void Player::play() {
  const auto want = bytes_for(play_step, rate_);
  const auto bytes = std::min(want, untaken_);
  observer_.player_went_on(start_.playback, bytes < want && offset_ < header_->size);
  untaken_ -= bytes;
  const bool was_resting = fetcher_->is_resting();
  fetcher_->taken(bytes);
  if (was_resting && !fetcher_->is_resting()) {
    heard_at_ = broken_ ? heard_at_ : port_.now();  // Nobody waited for bytes during the rest.
    tell_break(rests_after_);
  }
  play_later();
}

void Player::end() {
  next_step_.reset();
  ended_();
}

}  // namespace hearth::sim
