#include "nodes/home/renderer/remote_control.hpp"

#include "nodes/home/renderer/clock_text.hpp"

#include <optional>
#include <utility>

namespace hearth::renderer {

namespace {

/// A TV may answer SetAVTransportURI, Play and Seek only after it has fetched from the stream.
constexpr Millis buffering_deadline{14'000};
/// How long an action is repeated while the renderer is busy.
constexpr Millis busy_patience{10'000};
/// How long it is repeated without a sign of that, because such a refusal may well be final.
constexpr Millis refusal_patience{1500};
constexpr Millis repeat_interval{250};

Action play_action() {
  return {.name = "Play", .arguments = {{"Speed", "1"}}, .deadline = buffering_deadline};
}

template <class Value>
bool is_silence(const Result<Value>& answer) {
  return !answer && answer.error().code == ErrorCode::unreachable;
}

Action next_action(const dlna::Offer& offer) {
  return {"SetNextAVTransportURI", {{"NextURI", offer.url}, {"NextURIMetaData", offer.metadata}}};
}

Action seek_action(const char* unit, Millis position) {
  return {.name = "Seek",
          .arguments = {{"Unit", unit}, {"Target", clock_text(position)}},
          .deadline = buffering_deadline};
}

Transport transport_named(const std::string& state) {
  if (state == "STOPPED" || state == "NO_MEDIA_PRESENT") {
    return Transport::stopped;
  }
  if (state.starts_with("PAUSED")) {
    return Transport::paused;
  }
  return state == "PLAYING" ? Transport::playing : Transport::transitioning;
}

Observation observation_of(const Outputs& transport, const Outputs& track) {
  const auto relative = parse_clock(track[1]);
  const auto position = relative ? relative : parse_clock(track[3]);
  return {transport_named(transport[0]), track[0] == "NOT_IMPLEMENTED" ? "" : track[0],
          position.value_or(Millis(0)), parse_clock(track[2]).value_or(Millis(0)),
          transport[1] == "ERROR_OCCURRED"};
}

}  // namespace

/// A transport action, and how long it is repeated.
struct RemoteControl::Attempt {
  Action action;
  std::optional<Transport> goal = {};  ///< In this state, a refusal does not matter.
  std::optional<Action> set_uri = {};  ///< Is repeated once if the action fails without a reason.
  Instant busy_until = http::EventLoop::now() + busy_patience;
};

/// Gives nothing if the renderer refuses. Only its silence is an error.
Task<std::optional<Outputs>> RemoteControl::send_optional(const Action& action) {
  const auto answer = co_await control_.call(target_, action).result();
  if (is_silence(answer)) {
    co_return answer.error();
  }
  co_return answer ? std::optional(answer.value()) : std::nullopt;
}

Task<> RemoteControl::send_patiently(Attempt attempt) {
  const bool is_play = attempt.goal == Transport::playing;
  std::optional<Instant> refused_until;  // Counts from the first refusal or the last busy sign.
  for (;;) {
    const auto sent = co_await control_.call(target_, attempt.action).result();
    if (sent || is_silence(sent)) {
      co_return sent ? Result<void>() : sent.error();
    }
    const auto& refusal = sent.error();
    const auto seen = co_await poll();
    const auto now = http::EventLoop::now();
    const bool is_final = refusal.code == ErrorCode::not_convertible;
    const bool is_changing = seen.transport == Transport::transitioning;
    // Some TVs start by themselves when they get a URI, and then refuse Play.
    if (seen.transport == attempt.goal || (is_play && is_final && is_changing)) {
      co_return {};
    }
    // Renderers also answer 701 if they cannot pause a stream, seek in it or decode it.
    const bool loads = attempt.action.name == "SetAVTransportURI" || (is_play && !seen.has_error);
    if (!refused_until || is_changing || (loads && refusal.code == ErrorCode::overloaded)) {
      refused_until = now + refusal_patience;
    }
    if (is_final || now >= *refused_until) {
      co_return Error{ErrorCode::not_convertible, refusal.detail};
    }
    if (now >= attempt.busy_until) {
      co_return Error{ErrorCode::overloaded, refusal.detail + ", and stays busy: try again later"};
    }
    co_await Task<>::after(loop_, repeat_interval);
    // After a track has ended, gmediarender starts the next URI by itself, and forgets it as soon
    // as it has read the whole file. Play then fails until the URI is set again.
    if (attempt.set_uri && refusal.code == ErrorCode::outcome_unknown && !is_changing) {
      co_await send_optional(*attempt.set_uri);
      attempt.set_uri.reset();
    }
  }
}

Task<Observation> RemoteControl::poll() {
  const Action get_state{
      "GetTransportInfo", {}, {"CurrentTransportState", "CurrentTransportStatus"}};
  const auto transport = co_await send_optional(get_state);
  if (!transport) {
    // Some renderers refuse even this while they are busy.
    co_return Observation{Transport::transitioning};
  }
  const Action get_track{
      "GetPositionInfo", {}, {"TrackURI", "RelTime", "TrackDuration", "AbsTime"}};
  const auto track = co_await send_optional(get_track);
  co_return observation_of(*transport, track.value_or(Outputs(4)));
}

Task<> RemoteControl::prepare() {
  const Action action{"GetProtocolInfo", {}, {"Sink"}, Service::connections};
  const auto formats = co_await send_optional(action);
  server_.set_sink(formats ? formats->front() : std::string());
  co_await reset_play_mode();
  co_return {};
}

/// A renderer that was left on repeat would play the first track without end, and never report a
/// stop. Both actions are optional, and a group of speakers may refuse them.
Task<> RemoteControl::reset_play_mode() {
  const Action get_mode{"GetTransportSettings", {}, {"PlayMode"}};
  const auto mode = co_await control_.call(target_, get_mode).result();
  if (mode ? mode.value()[0] != "NORMAL" : !is_silence(mode)) {
    const Action set_mode{"SetPlayMode", {{"NewPlayMode", "NORMAL"}}};
    const auto set = co_await control_.call(target_, set_mode).result();
    must_reset_mode_ = !set;
  }
  co_return {};
}

Task<> RemoteControl::start(const dlna::Offer& offer) {
  const Action action{
      .name = "SetAVTransportURI",
      .arguments = {{"CurrentURI", offer.url}, {"CurrentURIMetaData", offer.metadata}},
      .deadline = buffering_deadline};
  const Attempt load{action};
  co_await send_patiently(load);
  // Some renderers take a play mode only while they hold a URI.
  if (must_reset_mode_) {
    co_await reset_play_mode();
    must_reset_mode_ = false;
  }
  const Attempt begin{play_action(), Transport::playing, action};
  co_await send_patiently(begin);
  co_return {};
}

Task<> RemoteControl::set_next(const dlna::Offer& offer) {
  const auto set = co_await control_.call(target_, next_action(offer)).result();
  may_hold_next_ = may_hold_next_ || set || is_silence(set);
  co_return set ? Result<void>() : set.error();
}

Task<> RemoteControl::play() {
  return send_patiently({play_action(), Transport::playing});
}

Task<> RemoteControl::pause() {
  return send_patiently({{"Pause"}, Transport::paused});
}

Task<> RemoteControl::stop() {
  // A next URI outlives Stop, and would follow whatever is played later.
  if (std::exchange(may_hold_next_, false)) {
    const auto withdrawal = next_action({});
    co_await send_optional(withdrawal);
  }
  const auto until = http::EventLoop::now() + refusal_patience;
  const Attempt attempt{.action = {"Stop"}, .goal = Transport::stopped, .busy_until = until};
  if (const auto sent = co_await send_patiently(attempt).result(); is_silence(sent)) {
    co_return sent;
  }
  // A renderer answers Stop before it has stopped, and some drop a URI that arrives meanwhile.
  for (;;) {
    const auto seen = co_await poll();
    if (seen.transport == Transport::stopped || http::EventLoop::now() >= until) {
      co_return {};
    }
    co_await Task<>::after(loop_, repeat_interval);
  }
}

/// Some renderers know only ABS_TIME, which is the same for a single track.
Task<> RemoteControl::seek(Millis position) {
  const Attempt attempt{seek_action("REL_TIME", position)};
  const auto relative = co_await send_patiently(attempt).result();
  if (relative || relative.error().code != ErrorCode::not_convertible) {
    co_return relative;
  }
  const auto absolute = co_await control_.call(target_, seek_action("ABS_TIME", position)).result();
  co_return absolute ? Result<void>() : relative;
}

}  // namespace hearth::renderer
