#include "nodes/home/renderer/remote_control.hpp"

#include "nodes/home/renderer/clock_text.hpp"

#include <charconv>

namespace hearth::renderer {

namespace {

/// A TV may answer SetAVTransportURI, Play and Seek only after it has fetched from the stream.
constexpr Millis buffering_deadline{10'000};

template <class Value>
bool is_silence(const Result<Value>& answer) {
  return !answer && answer.error().code == ErrorCode::unreachable;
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
  return {transport_named(transport[0]), track[0] == "NOT_IMPLEMENTED" ? "" : track[0],
          parse_clock(track[1]).value_or(Millis(0)), parse_clock(track[2]).value_or(Millis(0)),
          transport[1] == "ERROR_OCCURRED"};
}

}  // namespace

void RemoteControl::send(const Action& action, const Done& done) {
  control_.call(target_, action, [done](const Result<Outputs>& answer) {
    done(answer ? Result<void>() : answer.error());
  });
}

void RemoteControl::poll(const media::Reply<Observation>& reply) {
  const Action get_state{
      "GetTransportInfo", {}, {"CurrentTransportState", "CurrentTransportStatus"}};
  control_.call(target_, get_state, [this, reply](const Result<Outputs>& transport) {
    if (!transport) {
      reply(transport.error());
      return;
    }
    const Action get_track{"GetPositionInfo", {}, {"TrackURI", "RelTime", "TrackDuration"}};
    control_.call(target_, get_track, [reply, transport](const Result<Outputs>& track) {
      if (is_silence(track)) {
        reply(track.error());
      } else {
        reply(observation_of(transport.value(), track ? track.value() : Outputs(3)));
      }
    });
  });
}

void RemoteControl::sink(const media::Reply<std::string>& reply) {
  const Action action{"GetProtocolInfo", {}, {"Sink"}, Service::connections};
  control_.call(target_, action, [reply](const Result<Outputs>& answer) {
    is_silence(answer) ? reply(answer.error()) : reply(answer ? answer.value()[0] : std::string());
  });
}

void RemoteControl::start(const dlna::Offer& offer, const Done& done) {
  const Action action{
      .name = "SetAVTransportURI",
      .arguments = {{"CurrentURI", offer.url}, {"CurrentURIMetaData", offer.metadata}},
      .deadline = buffering_deadline};
  send(action, [this, done](const Result<void>& set) { set ? play(done) : done(set); });
}

void RemoteControl::play(const Done& done) {
  const Action action{
      .name = "Play", .arguments = {{"Speed", "1"}}, .deadline = buffering_deadline};
  send(action, [this, done](const Result<void>& played) {
    if (played || is_silence(played)) {
      done(played);
      return;
    }
    // Some TVs start by themselves when they get a URI, and then refuse Play.
    poll([done, played](const Result<Observation>& seen) {
      const auto state = seen ? seen.value().transport : Transport::stopped;
      done(state == Transport::playing || state == Transport::transitioning ? Result<void>()
                                                                            : played);
    });
  });
}

void RemoteControl::pause(const Done& done) {
  send({"Pause"}, done);
}

void RemoteControl::stop(const Done& done) {
  send({"Stop"},
       [done](const Result<void>& sent) { done(is_silence(sent) ? sent : Result<void>()); });
}

void RemoteControl::seek(Millis position, const Done& done) {
  send({.name = "Seek",
        .arguments = {{"Unit", "REL_TIME"}, {"Target", clock_text(position)}},
        .deadline = buffering_deadline},
       done);
}

void RemoteControl::volume(const media::Reply<unsigned>& reply) {
  const Action action{"GetVolume", {{"Channel", "Master"}}, {"CurrentVolume"}, Service::rendering};
  control_.call(target_, action, [this, reply](const Result<Outputs>& answer) {
    const auto text = answer ? answer.value()[0] : "";
    unsigned level = 0;
    if (std::from_chars(text.data(), text.data() + text.size(), level).ec == std::errc{}) {
      reply(level);
    } else {
      reply(answer ? Error{ErrorCode::not_convertible, target_.name + " reports no volume"}
                   : answer.error());
    }
  });
}

void RemoteControl::set_volume(unsigned level, const Done& done) {
  send({"SetVolume",
        {{"Channel", "Master"}, {"DesiredVolume", std::to_string(level)}},
        {},
        Service::rendering},
       done);
}

}  // namespace hearth::renderer
