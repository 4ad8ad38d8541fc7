// The extension "transcoding": an app states what it plays, and is told what it gets.

#include "nodes/home/subsonic/client_info.hpp"
#include "nodes/home/subsonic/entities.hpp"
#include "nodes/home/subsonic/methods.hpp"
#include "nodes/home/subsonic/rendition_token.hpp"

#include <utility>

namespace hearth::subsonic {

namespace {

bool is_song(const home::Item& item) {
  return item.kind == home::ItemKind::audio;
}

Element stream_element(const Call& call, const StreamDetails& stream) {
  auto element = call.element();
  element.text("protocol", "http")
      .text("container", stream.container)
      .text("codec", stream.codec)
      .optional_number("audioChannels", stream.channels)
      .optional_number("audioBitrate", stream.bits_per_second)
      .optional_number("audioSamplerate", stream.sample_rate_hz)
      .optional_number("audioBitdepth", stream.bit_depth);
  return element;
}

Element decision_element(const Call& call, const home::Item& song,
                         const TranscodeDecision& decision) {
  const auto& rendition = decision.rendition;
  const bool is_direct = rendition && rendition->format == home::RenditionFormat::original;
  auto reasons = call.list("transcodeReason");
  for (const auto& reason : decision.reasons) {
    reasons.add(reason);
  }
  auto body = call.element();
  body.flag("canDirectPlay", is_direct)
      .flag("canTranscode", rendition && !is_direct)
      .list(reasons)
      .child("sourceStream", stream_element(call, stream_details(song, {})));
  if (!rendition) {
    body.text("errorReason",
              "No profile of the app fits. Hearth makes MP3, AAC in ADTS, Opus in Ogg and FLAC, "
              "over HTTP.");
  } else {
    body.text("transcodeParams", rendition_token(*rendition));
  }
  if (rendition && !is_direct) {
    body.child("transcodeStream", stream_element(call, stream_details(song, *rendition)));
  }
  return body;
}

Task<Answer> get_transcode_decision(Call& call) {
  const auto client = read_client_info(call.exchange()->request().body);
  if (!client) {
    call.parameters().reject(FailureCode::generic, client.error().detail);
  }
  const auto song = co_await call.show_named("mediaId", is_song);
  co_return call.ok("transcodeDecision",
                    decision_element(call, song, decide_transcode(song, client.value())));
}

Task<Answer> get_transcode_stream(Call& call) {
  auto& parameters = call.parameters();
  const auto id = parameters.id("mediaId");
  parameters.require("transcodeParams");
  const auto rendition = read_rendition_token(parameters.text("transcodeParams"));
  if (!rendition) {
    parameters.reject(FailureCode::generic,
                      "Send transcodeParams as getTranscodeDecision has given them.");
  }
  media::Fetch fetch;
  fetch.rendition = rendition.value_or(home::Rendition{});
  if (fetch.rendition.format != home::RenditionFormat::original) {
    fetch.rendition.start_ms += parameters.seconds_as_ms("offset");
  }
  co_await call.check_parameters();
  const auto item = co_await call.library().show_to_play(id);
  if (!is_playable(item)) {
    co_return call.refuse(FailureCode::not_found, "No song or film has this id.");
  }
  co_return serve_item(call, item, fetch, call.common_fields());
}

}  // namespace

void add_transcoding_methods(Methods& methods) {
  methods["getTranscodeDecision"] = get_transcode_decision;
  methods["getTranscodeStream"] = get_transcode_stream;
}

}  // namespace hearth::subsonic
