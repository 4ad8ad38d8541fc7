#include "nodes/home/screen/screen_device.hpp"

#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::screen {

using renderer::Transport;

struct ScreenDevice::Listening {
  http::ExchangePtr exchange;  ///< Null once the page has gone.
  bool is_writing = false;
  bool is_behind = false;  ///< An event was due during the write.
};

ScreenDevice::ScreenDevice(http::EventLoop& loop, renderer::Renderer description, Played played)
    : loop_(loop), description_(std::move(description)), played_(std::move(played)) {}

ScreenDevice::~ScreenDevice() = default;

void ScreenDevice::listen(const http::ExchangePtr& exchange) {
  close();
  listening_ = std::make_shared<Listening>(Listening{exchange});
  exchange->on_client_gone([weak = std::weak_ptr(listening_)] {
    if (const auto listening = weak.lock()) {
      listening->exchange = nullptr;
    }
  });
  http::Response head;
  head.fields.add("content-type", "text/event-stream");
  head.fields.add("cache-control", "no-store");
  head.fields.add("x-accel-buffering", "no");
  exchange->begin(std::move(head), http::length_unknown);
  send_soon();
}

void ScreenDevice::close() {
  if (const auto old = std::exchange(listening_, nullptr); old && old->exchange) {
    old->is_writing ? old->exchange->abort() : old->exchange->end();
  }
}

void ScreenDevice::send_soon() {
  send_timer_ = loop_.after(Millis{0}, [this] { send(); });  // Stop and start become one event.
}

void ScreenDevice::send() {
  if (!listening_ || !listening_->exchange) {
    return;
  }
  listening_->is_behind = listening_->is_writing;
  if (std::exchange(listening_->is_writing, true)) {
    return;
  }
  const auto text = fmt::format(
      R"(data: {{"version":{},"name":{},"track":{},"next":{},"paused":{},"seeks":{},"seekMs":{},)"
      R"("positionMs":{},"volume":{},"household":{},)"
      R"("subtitleStyle":{{"sizePercent":{},"delayMs":{}}},"continues":{},)"
      R"("asksIfWatching":{}}})"
      "\n\n",
      version_, input::dump_json(nlohmann::json(description_.name)),
      track_ ? track_->offer.metadata : "null", next_ ? next_->offer.metadata : "null", is_paused_,
      seeks_, seek_target_.count(), last_.seen.position.count(), volume_,
      browser_ && browser_->is_household, overlay_.subtitles.size_percent,
      overlay_.subtitles.delay.count(), overlay_.continues, overlay_.asks_if_watching);
  const auto exchange = listening_->exchange;
  exchange->write(Bytes(text.begin(), text.end()), [this, weak = std::weak_ptr(listening_)] {
    if (const auto listening = weak.lock()) {
      listening->is_writing = false;
      if (listening->is_behind) {
        send_soon();
      }
    }
  });
}

void ScreenDevice::take(const Report& report) {
  heard_at_ = http::EventLoop::now();
  if (next_ && report.seen.uri == next_->offer.url) {
    track_ = std::exchange(next_, std::nullopt);
    publish_tracks();
  }
  if (report.version != version_ || !track_ || report.seen.uri != track_->offer.url) {
    return;
  }
  last_ = report;
  seen_at_ = heard_at_;
  if (report.seen.transport == Transport::paused || report.seen.transport == Transport::playing) {
    is_paused_ = report.seen.transport == Transport::paused;  // By the TV's own remote control.
  }
}

bool ScreenDevice::is_online() const {
  return http::EventLoop::now() - heard_at_ < silence_max;
}

std::string ScreenDevice::obstacle() const {
  return last_.is_blocked ? "press a key on the screen, so that its browser may play sound" : "";
}

/// It is no command, so the version stays.
void ScreenDevice::set_overlay(const renderer::Overlay& overlay) {
  if (std::exchange(overlay_, overlay) != overlay) {
    send_soon();
  }
}

Task<renderer::Observation> ScreenDevice::poll() {
  if (!is_online()) {
    co_return Error{ErrorCode::unreachable,
                    description_.name + " is gone: reload its page, or add it again"};
  }
  auto seen = last_.seen;
  if (seen.transport == Transport::playing && seen.position > Millis{0}) {
    seen.age = std::min(std::chrono::round<Millis>(http::EventLoop::now() - seen_at_), silence_max);
    seen.position += seen.age;
  }
  co_return seen;
}

/// A page that was approved a moment ago has yet to say what it plays.
Task<> ScreenDevice::prepare() {
  while (!browser_) {
    if (!is_online()) {
      co_return Error{ErrorCode::unreachable, description_.name + " is gone"};
    }
    co_await Task<>::after(loop_, Millis{20});
  }
  co_return {};
}

Task<dlna::Offer> ScreenDevice::offer(const NodeId& home, const home::Item& item,
                                      const renderer::TrackWishes& wishes, Millis from) {
  const auto& track =
      offered_.emplace(track_for(browser_.value_or(Browser{}), home, item, wishes, from));
  offered_from_ = from;
  co_return track.offer;
}

void ScreenDevice::publish_tracks() {
  std::map<home::ScreenKey, ItemId> played;
  for (const auto& track : {track_, next_}) {
    if (track) {
      played.emplace(track->key, track->item);
    }
  }
  played_(std::move(played));
}

void ScreenDevice::change(Transport expected) {
  ++version_;
  last_.seen.transport = expected;
  last_.seen.uri = track_ ? track_->offer.url : "";
  seen_at_ = http::EventLoop::now();
  publish_tracks();
  send_soon();
}

void ScreenDevice::withdraw() {
  track_ = next_ = std::nullopt;
  last_ = {};
  change(Transport::stopped);
}

Task<> ScreenDevice::start(const dlna::Offer& /*offer*/) {
  track_ = offered_;
  is_paused_ = false;
  change(Transport::transitioning);
  co_return {};
}

Task<> ScreenDevice::set_next(const dlna::Offer& offer) {
  next_ = offer.url.empty() ? std::nullopt : offered_;
  change(last_.seen.transport);
  co_return {};
}

Task<> ScreenDevice::play() {
  is_paused_ = false;
  change(Transport::playing);
  co_return {};
}

Task<> ScreenDevice::pause() {
  is_paused_ = true;
  last_.seen.position = {};  // The player's own estimate is newer.
  change(Transport::paused);
  co_return {};
}

Task<> ScreenDevice::stop() {
  withdraw();
  co_return {};
}

Task<> ScreenDevice::seek(Millis position) {
  if (std::exchange(offered_from_, Millis{0}) != position || position == Millis{0}) {
    ++seeks_;
    last_.seen.position = seek_target_ = position;
    change(last_.seen.transport);
  }
  co_return {};
}

Task<unsigned> ScreenDevice::volume(std::optional<unsigned> percent) {
  if (percent) {
    volume_ = *percent;
    change(last_.seen.transport);
  }
  co_return volume_;
}

}  // namespace hearth::screen
