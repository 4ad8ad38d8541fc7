#include "nodes/home/renderer/remote_control.hpp"

#include "nodes/home/renderer/clock_text.hpp"

#include <optional>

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
  std::optional<Instant> refused_until = {};  ///< Counts from the first refusal or last busy sign.
};

void RemoteControl::send(const Action& action, const Done& done) {
  control_.call(target_, action, [done](const Result<Outputs>& answer) {
    done(answer ? Result<void>() : answer.error());
  });
}

void RemoteControl::send_patiently(const Attempt& attempt, const Done& done) {
  send(attempt.action, [this, attempt, done](const Result<void>& sent) {
    if (sent || is_silence(sent)) {
      done(sent);
      return;
    }
    poll([this, attempt, sent, done](const Result<Observation>& seen) {
      is_silence(seen)
          ? done(seen.error())
          : on_refusal(attempt, sent.error(), seen ? seen.value() : Observation{}, done);
    });
  });
}

void RemoteControl::on_refusal(Attempt attempt, const Error& refusal, const Observation& seen,
                               const Done& done) {
  const auto now = http::EventLoop::now();
  const bool is_final = refusal.code == ErrorCode::not_convertible;
  const bool is_changing = seen.transport == Transport::transitioning;
  const bool is_play = attempt.goal == Transport::playing;
  // Some TVs start by themselves when they get a URI, and then refuse Play.
  if (seen.transport == attempt.goal || (is_play && is_final && is_changing)) {
    done({});
    return;
  }
  // Renderers also answer 701 if they cannot pause a stream, seek in it or decode it.
  const bool loads = attempt.action.name == "SetAVTransportURI" || (is_play && !seen.has_error);
  if (!attempt.refused_until || is_changing || (loads && refusal.code == ErrorCode::overloaded)) {
    attempt.refused_until = now + refusal_patience;
  }
  if (is_final || now >= *attempt.refused_until) {
    done(Error{ErrorCode::not_convertible, refusal.detail});
    return;
  }
  if (now >= attempt.busy_until) {
    done(Error{ErrorCode::overloaded, refusal.detail + ", and stays busy: try again later"});
    return;
  }
  // After a track has ended, gmediarender starts the next URI by itself, and forgets it as soon as
  // it has read the whole file. Play then fails until the URI is set again.
  const auto set_uri = refusal.code == ErrorCode::outcome_unknown && !is_changing
                           ? std::exchange(attempt.set_uri, {})
                           : std::nullopt;
  const Done repeat = [this, attempt, done](const Result<void>& set) {
    is_silence(set) ? done(set) : send_patiently(attempt, done);
  };
  retry_timer_ = loop_.after(
      repeat_interval, [this, set_uri, repeat] { set_uri ? send(*set_uri, repeat) : repeat({}); });
}

void RemoteControl::poll(const media::Reply<Observation>& reply) {
  const Action get_state{
      "GetTransportInfo", {}, {"CurrentTransportState", "CurrentTransportStatus"}};
  control_.call(target_, get_state, [this, reply](const Result<Outputs>& transport) {
    if (!transport) {
      // Some renderers refuse even this while they are busy.
      is_silence(transport) ? reply(transport.error())
                            : reply(Observation{Transport::transitioning});
      return;
    }
    const Action get_track{
        "GetPositionInfo", {}, {"TrackURI", "RelTime", "TrackDuration", "AbsTime"}};
    control_.call(target_, get_track, [reply, transport](const Result<Outputs>& track) {
      if (is_silence(track)) {
        reply(track.error());
      } else {
        reply(observation_of(transport.value(), track ? track.value() : Outputs(4)));
      }
    });
  });
}

void RemoteControl::prepare(const Done& done) {
  const Action action{"GetProtocolInfo", {}, {"Sink"}, Service::connections};
  control_.call(target_, action, [this, done](const Result<Outputs>& answer) {
    if (!is_silence(answer)) {
      server_.set_sink(answer ? answer.value()[0] : std::string());
    }
    if (is_silence(answer)) {
      done(answer.error());
    } else {
      reset_play_mode(done);
    }
  });
}

/// A renderer that was left on repeat would play the first track without end, and never report a
/// stop. Both actions are optional, and a group of speakers may refuse them.
void RemoteControl::reset_play_mode(const Done& done) {
  const Action get_mode{"GetTransportSettings", {}, {"PlayMode"}};
  control_.call(target_, get_mode, [this, done](const Result<Outputs>& mode) {
    if (mode ? mode.value()[0] == "NORMAL" : is_silence(mode)) {
      done({});
      return;
    }
    send({"SetPlayMode", {{"NewPlayMode", "NORMAL"}}}, [this, done](const Result<void>& set) {
      must_reset_mode_ = !set;
      done({});
    });
  });
}

void RemoteControl::start(const dlna::Offer& offer, const Done& done) {
  const Action action{
      .name = "SetAVTransportURI",
      .arguments = {{"CurrentURI", offer.url}, {"CurrentURIMetaData", offer.metadata}},
      .deadline = buffering_deadline};
  const Done begin = [this, action, done](const Result<void>& set) {
    set ? send_patiently({play_action(), Transport::playing, action}, done) : done(set);
  };
  send_patiently({action}, [this, begin](const Result<void>& set) {
    // Some renderers take a play mode only while they hold a URI.
    if (set && std::exchange(must_reset_mode_, false)) {
      reset_play_mode([this, begin](const Result<void>& /*reset*/) {
        must_reset_mode_ = false;
        begin({});
      });
    } else {
      begin(set);
    }
  });
}

void RemoteControl::set_next(const dlna::Offer& offer, const Done& done) {
  send(next_action(offer), [this, done](const Result<void>& set) {
    may_hold_next_ = may_hold_next_ || set || is_silence(set);
    done(set);
  });
}

void RemoteControl::play(const Done& done) {
  send_patiently({play_action(), Transport::playing}, done);
}

void RemoteControl::pause(const Done& done) {
  send_patiently({{"Pause"}, Transport::paused}, done);
}

void RemoteControl::stop(const Done& done) {
  // A next URI outlives Stop, and would follow whatever is played later.
  if (std::exchange(may_hold_next_, false)) {
    send(next_action({}),
         [this, done](const Result<void>& sent) { is_silence(sent) ? done(sent) : stop(done); });
    return;
  }
  const auto until = http::EventLoop::now() + refusal_patience;
  send_patiently({.action = {"Stop"}, .goal = Transport::stopped, .busy_until = until},
                 [this, until, done](const Result<void>& sent) {
                   is_silence(sent) ? done(sent) : await_stop(until, done);
                 });
}

/// A renderer answers Stop before it has stopped, and some drop a URI that arrives meanwhile.
void RemoteControl::await_stop(Instant until, const Done& done) {
  poll([this, until, done](const Result<Observation>& seen) {
    if (!seen) {
      done(seen.error());
    } else if (seen.value().transport == Transport::stopped || http::EventLoop::now() >= until) {
      done({});
    } else {
      retry_timer_ = loop_.after(repeat_interval, [this, until, done] { await_stop(until, done); });
    }
  });
}

/// Some renderers know only ABS_TIME, which is the same for a single track.
void RemoteControl::seek(Millis position, const Done& done) {
  const auto try_absolute = [this, position, done](const Result<void>& relative) {
    if (relative || relative.error().code != ErrorCode::not_convertible) {
      done(relative);
      return;
    }
    send(seek_action("ABS_TIME", position),
         [relative, done](const Result<void>& absolute) { done(absolute ? absolute : relative); });
  };
  send_patiently({seek_action("REL_TIME", position)}, try_absolute);
}

}  // namespace hearth::renderer
