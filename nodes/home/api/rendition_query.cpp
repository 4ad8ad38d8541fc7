#include "nodes/home/api/rendition_query.hpp"

#include "messages/base/text.hpp"
#include "nodes/home/api/library_arguments.hpp"

#include <algorithm>
#include <array>
#include <limits>
#include <utility>

namespace hearth::gateway {

namespace {

using home::RenditionFormat;

constexpr std::uint32_t thumbnail_side_default = 320;

Result<RenditionFormat> format_named(std::string_view name, const http::Query& query,
                                     home::ItemKind kind) {
  using Named = std::pair<std::string_view, RenditionFormat>;
  static constexpr std::array files{Named{"thumbnail.jpg", RenditionFormat::jpeg},
                                    Named{"subtitle.vtt", RenditionFormat::webvtt},
                                    Named{"subtitle.srt", RenditionFormat::srt},
                                    Named{"index.m3u8", RenditionFormat::hls_segment},
                                    Named{"segment.ts", RenditionFormat::hls_segment}};
  static constexpr std::array streams{
      Named{"mp3", RenditionFormat::mp3}, Named{"aac", RenditionFormat::aac},
      Named{"opus", RenditionFormat::opus}, Named{"lpcm", RenditionFormat::lpcm},
      Named{"mpegts", RenditionFormat::mpegts}};
  if (const auto* file = std::ranges::find(files, name, &Named::first); file != files.end()) {
    return file->second;
  }
  if (name != "stream") {
    return Error{ErrorCode::not_found, "there is no such rendition: use a URL of the item"};
  }
  const auto format =
      ascii_lower(query.find("format").value_or(kind == home::ItemKind::video ? "mpegts" : "mp3"));
  const auto* stream = std::ranges::find(streams, std::string_view(format), &Named::first);
  if (stream == streams.end()) {
    return Error{ErrorCode::value_invalid, "format must be mp3, aac, opus, lpcm or mpegts"};
  }
  return stream->second;
}

}  // namespace

Result<home::Rendition> rendition_named(std::string_view name, const http::Query& query,
                                        const home::Item& item) {
  constexpr auto unbounded = std::numeric_limits<std::uint32_t>::max();
  const auto format = format_named(name, query, item.kind);
  const auto size = number_in(query, "size", 16, 4096);
  const auto track = number_in(query, "track", 0, home::subtitles_max - 1);
  const auto bitrate = number_in(query, "maxBitrateKbps", 32, 100'000);
  const auto height = number_in(query, "maxHeight", 16, 2160);
  const auto start = number_in(query, "startMs", 0, unbounded);
  const auto length = number_in(query, "lengthMs", 0, unbounded);
  if (!format) {
    return format.error();
  }
  for (const auto* number : {&size, &track, &bitrate, &height, &start, &length}) {
    if (!*number) {
      return number->error();
    }
  }
  home::Rendition rendition{format.value()};
  if (rendition.format == RenditionFormat::jpeg) {
    rendition.width_max = size.value() == 0 ? thumbnail_side_default : size.value();
    rendition.height_max = rendition.width_max;
  } else if (name.starts_with("subtitle")) {
    rendition.subtitle = track.value();
  } else {
    rendition.bitrate_max_kbps = bitrate.value();
    rendition.height_max = height.value();
    rendition.start_ms = start.value();
    rendition.length_ms = length.value();
    // MPEG-TS could carry other codecs too, but the API promises 8-bit H.264 and AAC.
    const auto& details = item.details;
    rendition.copies_video = details.video_codec == "h264" && details.bit_depth <= 8;
    rendition.copies_audio =
        rendition.format != RenditionFormat::mpegts || details.audio_codec == "aac";
  }
  return rendition;
}

}  // namespace hearth::gateway
