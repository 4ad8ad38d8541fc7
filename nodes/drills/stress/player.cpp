#include "nodes/drills/stress/player.hpp"

#include <algorithm>
#include <utility>

namespace hearth::stress {
namespace {

constexpr Millis player_tick{100};

}  // namespace

Player::Player(http::EventLoop& loop, Tally& tally, BytesView expected,
               std::uint64_t bytes_per_second, std::function<void()> done)
    : loop_(loop),
      tally_(tally),
      expected_(expected),
      bytes_per_second_(bytes_per_second),
      done_(std::move(done)) {}

Player::~Player() {
  if (is_playing()) {
    done_ = [] {};
    end(&StreamCounts::unfinished, ErrorCode::timed_out);
  }
}

void Player::play(media::MediaSource& source, const media::Fetch& fetch) {
  ++tally_.streams.started;
  asked_at_ = http::EventLoop::now();
  stream_ = source.open(fetch, *this);
}

Millis Player::buffered() const {
  const Millis received(received_ * 1000 / bytes_per_second_);
  const auto played = std::chrono::duration_cast<Millis>(http::EventLoop::now() - first_byte_at_);
  return std::max(received - played, Millis{0});
}

void Player::on_media(Bytes bytes) {
  const auto rest = expected_.subspan(received_);
  if (bytes.size() > rest.size() ||
      !std::equal(bytes.data(), bytes.data() + bytes.size(), rest.data())) {
    end(&StreamCounts::corrupt, ErrorCode::item_changed);
    return;
  }
  if (received_ == 0) {
    first_byte_at_ = http::EventLoop::now();
    timer_ = loop_.after(player_tick, [this] { tick(); });
  }
  received_ += bytes.size();
  tally_.streams.bytes += bytes.size();
}

void Player::on_end() {
  if (received_ == expected_.size()) {
    end(&StreamCounts::played, ErrorCode::none);
  } else {
    end(&StreamCounts::corrupt, ErrorCode::item_changed);
  }
}

void Player::on_failed(const Error& error) {
  end(&StreamCounts::broken, error.code);
}

void Player::tick() {
  timer_ = loop_.after(player_tick, [this] { tick(); });
  const auto ahead_ms = is_hurried_ ? 0 : static_cast<std::uint64_t>(buffered().count());
  const auto played = received_ - ahead_ms * bytes_per_second_ / 1000;
  if (played > taken_) {
    stream_->taken(played - std::exchange(taken_, played));
  }
}

void Player::end(std::uint64_t StreamCounts::*outcome, ErrorCode error) {
  timer_.reset();
  std::exchange(stream_, nullptr)->cancel();
  ++(tally_.streams.*outcome);
  if (error == ErrorCode::none) {
    tally_.stream.latency.add(first_byte_at_ - asked_at_);
  } else {
    ++tally_.stream.errors[error];
  }
  done_();
}

}  // namespace hearth::stress
