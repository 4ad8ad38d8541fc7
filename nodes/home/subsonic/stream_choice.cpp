#include "nodes/home/subsonic/stream_choice.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/http/text.hpp"
#include "nodes/home/media/encoding.hpp"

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
  const bool is_film = item.kind == home::ItemKind::video;
  return is_film && (name == "ts" || name == "mpegts") ? RenditionFormat::mpegts
                                                       : RenditionFormat::original;
}

}  // namespace

StreamOptions read_stream_options(Parameters& parameters) {
  StreamOptions options{ascii_lower(http::trimmed(parameters.text("format"))),
                        parameters.number("maxBitRate", 0), parameters.seconds_as_ms("timeOffset")};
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

home::Rendition choose_rendition(const home::Item& item, const StreamOptions& options) {
  const auto named = format_named(options.format, item);
  const bool has_format = named == RenditionFormat::original || options.format == item.extension;
  const bool fits = media::is_within(media::bitrate_kbps_of(item), options.bitrate_max_kbps) &&
                    media::is_within(item.width, options.width_max) &&
                    media::is_within(item.height, options.height_max);
  if (options.format == "raw" || (has_format && fits && options.start_ms == 0)) {
    return {};
  }
  home::Rendition rendition{named};
  if (named == RenditionFormat::original) {
    const bool is_film = item.kind == home::ItemKind::video;
    rendition.format = is_film ? RenditionFormat::mpegts : RenditionFormat::mp3;
  }
  const bool has_video = rendition.format == RenditionFormat::mpegts;
  if (options.bitrate_max_kbps != 0) {
    rendition.bitrate_max_kbps =
        std::max(options.bitrate_max_kbps, has_video ? video_kbps_min : audio_kbps_min);
  }
  rendition.start_ms = options.start_ms;
  rendition.copies_audio = !has_video || item.details.audio_codec == "aac";
  if (has_video) {
    rendition.width_max = options.width_max;
    rendition.height_max = options.height_max;
    rendition.copies_video = item.details.video_codec == "h264" && item.details.bit_depth <= 8;
  }
  return rendition;
}

std::string attachment_field(std::string_view file_name) {
  std::string ascii(file_name);
  const auto is_unsafe = [](char c) {
    return c < ' ' || c > '~' || c == '"' || c == '\\' || c == '/' || c == '%' || c == ';';
  };
  std::ranges::replace_if(ascii, is_unsafe, '_');
  return "attachment; filename=\"" + ascii + "\"; filename*=UTF-8''" +
         percent_encoded(file_name, {}, HexCase::lower);
}

}  // namespace hearth::subsonic
