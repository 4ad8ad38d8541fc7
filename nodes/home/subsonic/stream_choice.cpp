#include "nodes/home/subsonic/stream_choice.hpp"

#include "actors/access/hidden_place.hpp"
#include "messages/base/text.hpp"
#include "nodes/common/http/text.hpp"
#include "nodes/home/media/encoding.hpp"
#include "nodes/home/media/film_versions.hpp"
#include "nodes/home/media/playback_plan.hpp"

#include <algorithm>
#include <charconv>

namespace hearth::subsonic {

namespace {

using home::RenditionFormat;

/// The lowest limits that the encoders accept.
constexpr std::uint32_t audio_kbps_min = 8;
constexpr std::uint32_t video_kbps_min = 100;

RenditionFormat format_named(std::string_view name, const home::Item& item) {
  if (name == "mp3") {
    return RenditionFormat::mp3;
  }
  if (name == "aac" || name == "m4a") {
    return RenditionFormat::aac;
  }
  if (name == "opus" || name == "ogg" || name == "oga") {
    return RenditionFormat::opus;
  }
  if (name == "flac") {
    return RenditionFormat::flac;
  }
  const bool is_film = item.kind == home::ItemKind::video;
  return is_film && (name == "ts" || name == "mpegts") ? RenditionFormat::mpegts
                                                       : RenditionFormat::original;
}

}  // namespace

StreamOptions read_stream_options(Parameters& parameters) {
  StreamOptions options{ascii_lower(http::trimmed(parameters.text("format"))),
                        parameters.number("maxBitRate", 0), parameters.seconds_as_ms("timeOffset")};
  options.needs_length = parameters.flag("estimateContentLength", false);
  if (const auto size = parameters.text("size"); !size.empty()) {
    const auto* end = size.data() + size.size();
    const auto* cross = std::from_chars(size.data(), end, options.width_max).ptr;
    if (cross == end || ascii_lower(*cross) != 'x' ||
        std::from_chars(cross + 1, end, options.height_max).ptr != end) {
      parameters.reject(FailureCode::generic, "The parameter size must be like 640x480.");
    }
  }
  return options;
}

home::Item choose_version(const home::Item& item, const StreamOptions& options) {
  if (options.format == "raw") {
    return item;
  }
  const media::DeviceAbilities app{
      .formats = {{.kind = home::ItemKind::video, .video_codecs = {"h264"}}},
      .width_max = options.width_max,
      .height_max = options.height_max,
      .shows_hdr = false};
  return media::choose_version(item, app, {.bitrate_max_kbps = options.bitrate_max_kbps});
}

home::Rendition choose_rendition(const home::Item& item, const StreamOptions& options) {
  const auto named = format_named(options.format, item);
  const bool is_film = item.kind == home::ItemKind::video;
  const bool has_video = is_film && !media::is_music(named);
  media::PlaybackChoices choices;
  if (options.bitrate_max_kbps != 0) {
    choices.bitrate_max_kbps =
        std::max(options.bitrate_max_kbps, has_video ? video_kbps_min : audio_kbps_min);
  }
  media::DeviceAbilities app{.width_max = options.width_max, .height_max = options.height_max};
  const bool has_format = named == RenditionFormat::original || options.format == item.extension;
  if ((options.format == "raw" && !home::is_withheld(item)) ||
      (has_format && options.start_ms == 0 &&
       media::plan_playback(item, app, choices).method == media::PlaybackMethod::original)) {
    return {};
  }
  // An app that asks for a conversion is trusted to play only what it names, or the default.
  app.audio_target = media::is_music(named) ? named : RenditionFormat::mp3;
  app.formats = {{home::ItemKind::audio, {media::mime_of(item, {app.audio_target})}},
                 {home::ItemKind::video, {"video/mp2t"}, {}, {"h264"}, {"aac"}}};
  app.video_bit_depth_max = 8;
  app.shows_hdr = false;
  choices.handling_min = media::Handling::remux;
  auto played = item;
  played.kind = has_video ? item.kind : home::ItemKind::audio;
  auto rendition = media::plan_playback(played, app, choices).rendition;
  rendition.start_ms = options.start_ms;
  rendition.needs_length = options.needs_length;
  return rendition;
}

}  // namespace hearth::subsonic
