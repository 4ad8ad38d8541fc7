#include "nodes/home/api/rendition_query.hpp"

#include "messages/base/text.hpp"
#include "nodes/home/api/library_arguments.hpp"
#include "nodes/home/media/film_encoding.hpp"
#include "nodes/home/media/playback_plan.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <limits>
#include <optional>
#include <utility>

namespace hearth::gateway {

namespace {

using home::RenditionFormat;

constexpr std::uint32_t thumbnail_side_default = 320;
/// By `copies_video` plus twice `copies_audio`.
constexpr auto copy_names = std::to_array<std::string_view>({"none", "picture", "sound", "both"});
/// In the order of `home::Surround`.
constexpr auto surround_names = std::to_array<std::string_view>({"stereo", "aac", "ac3"});

Result<RenditionFormat> format_named(std::string_view name, const http::Query& query,
                                     home::ItemKind kind) {
  using Named = std::pair<std::string_view, RenditionFormat>;
  static constexpr std::array files{Named{"thumbnail.jpg", RenditionFormat::jpeg},
                                    Named{"subtitle.vtt", RenditionFormat::webvtt},
                                    Named{"subtitle.srt", RenditionFormat::srt},
                                    Named{"subtitle.m3u8", RenditionFormat::webvtt},
                                    Named{"segment.vtt", RenditionFormat::webvtt},
                                    Named{"segment.ts", RenditionFormat::hls_segment},
                                    Named{"segment.m4s", RenditionFormat::hls_fragment},
                                    Named{"header.mp4", RenditionFormat::hls_header}};
  static constexpr std::array streams{
      Named{"mp3", RenditionFormat::mp3},   Named{"aac", RenditionFormat::aac},
      Named{"opus", RenditionFormat::opus}, Named{"flac", RenditionFormat::flac},
      Named{"lpcm", RenditionFormat::lpcm}, Named{"mpegts", RenditionFormat::mpegts}};
  if (const auto* file = std::ranges::find(files, name, &Named::first); file != files.end()) {
    return file->second;
  }
  if (name == "index.m3u8" || name == "master.m3u8" || name == "index.json") {
    return query.find("container") == "mp4" ? RenditionFormat::hls_fragment
                                            : RenditionFormat::hls_segment;
  }
  if (name != "stream") {
    return Error{ErrorCode::not_found, "there is no such rendition: use a URL of the item"};
  }
  const auto format =
      ascii_lower(query.find("format").value_or(kind == home::ItemKind::video ? "mpegts" : "mp3"));
  const auto* stream = std::ranges::find(streams, std::string_view(format), &Named::first);
  if (stream == streams.end()) {
    return Error{ErrorCode::value_invalid, "format must be mp3, aac, opus, flac, lpcm or mpegts"};
  }
  return stream->second;
}

/// QueryReader reads values and keeps the first error.
class QueryReader {
 public:
  explicit QueryReader(const http::Query& query) : query_(query) {}

  /// Zero if it is absent.
  std::uint32_t number(std::string_view name, std::uint32_t least, std::uint32_t most) {
    const auto value = number_in(query_, name, least, most);
    if (!value) {
      refuse(value.error().detail);
    }
    return value ? value.value() : 0;
  }

  /// An index into a list of `count` tracks.
  std::optional<std::uint32_t> track(std::string_view name, std::size_t count) {
    if (!query_.find(name)) {
      return std::nullopt;
    }
    const auto index = number(name, 0, std::numeric_limits<std::uint32_t>::max());
    if (index >= count) {
      refuse(count == 0 ? fmt::format("the film has no track for {}: leave it out", name)
                        : fmt::format("{} must be from 0 to {}", name, count - 1));
    }
    return index;
  }

  /// The index of the value in `words`, or zero if it is absent.
  template <class Words>
  std::size_t word(std::string_view name, const Words& words) {
    const auto value = query_.find(name).value_or(std::string(words.front()));
    const auto* found = std::ranges::find(words, value);
    if (found == words.end()) {
      refuse(fmt::format("{} must be one of {}", name, fmt::join(words, ", ")));
      return 0;
    }
    return static_cast<std::size_t>(found - words.begin());
  }

  [[nodiscard]] const std::optional<Error>& error() const { return error_; }

 private:
  void refuse(std::string why) {
    error_ = error_.value_or(Error{ErrorCode::value_invalid, std::move(why)});
  }

  const http::Query& query_;
  std::optional<Error> error_;
};

void read_stream(QueryReader& in, const home::Item& item, home::Rendition& rendition) {
  constexpr auto unbounded = std::numeric_limits<std::uint32_t>::max();
  rendition.bitrate_max_kbps = in.number("maxBitrateKbps", 32, 100'000);
  rendition.height_max = in.number("maxHeight", 16, 2160);
  rendition.width_max = in.number("maxWidth", 16, 2160);
  rendition.frame_rate_max = in.number("maxFrameRate", 1, media::converted_frame_rate_max);
  rendition.channels = in.number("maxChannels", 1, 6);
  rendition.sample_rate_hz = in.number("maxSampleRateHz", 8000, 48'000);
  rendition.length_ms = in.number("lengthMs", 0, unbounded);
  rendition.sound = in.track("sound", item.details.sounds.size());
  rendition.burnt_subtitle = in.track("burn", item.details.picture_subtitles.size());
  rendition.surround = static_cast<home::Surround>(in.word("surround", surround_names));
  rendition.starts_at_key_frame = in.number("keyFrame", 0, 1) == 1;
  rendition.is_background = in.number("background", 0, 1) == 1;
  const auto copies = in.word("copy", copy_names);
  rendition.copies_video = copies % 2 == 1;
  rendition.copies_audio = copies >= 2;
}

/// MPEG-TS could carry other codecs too, but the API promises 8-bit H.264 in SDR, and AAC.
home::Rendition planned_for_h264(const home::Item& film, const home::Rendition& asked) {
  const media::DeviceAbilities player{
      .formats = {{.kind = film.kind, .video_codecs = {"h264"}, .audio_codecs = {"aac"}}},
      .sample_rate_max_hz = asked.sample_rate_hz,
      .channels_max = std::min(asked.channels, 2U),
      .width_max = asked.width_max,
      .height_max = asked.height_max,
      .frame_rate_max = asked.frame_rate_max,
      .film_target = asked.format,
      .shows_hdr = false,
      .deinterlaces = !media::is_hls(asked.format),
      .chooses_tracks = false};
  media::PlaybackChoices choices{.bitrate_max_kbps = asked.bitrate_max_kbps,
                                 .sound = asked.sound,
                                 .handling_min = media::Handling::remux};
  if (asked.burnt_subtitle) {
    choices.subtitle =
        *asked.burnt_subtitle + static_cast<std::uint32_t>(film.details.subtitles.size());
  }
  auto rendition = media::plan_playback(film, player, choices).rendition;
  rendition.start_ms = asked.start_ms;
  rendition.length_ms = asked.length_ms;
  rendition.is_background = asked.is_background;
  return rendition;
}

}  // namespace

Result<home::Rendition> rendition_named(std::string_view name, const http::Query& query,
                                        const home::Item& item) {
  HEARTH_TRY_VALUE(format, format_named(name, query, item.kind));
  QueryReader in(query);
  home::Rendition rendition{format};
  const auto size = in.number("size", 16, 4096);
  const auto track = in.number("track", 0, home::subtitles_max - 1);
  rendition.start_ms = in.number("startMs", 0, std::numeric_limits<std::uint32_t>::max());
  read_stream(in, item, rendition);
  if (const auto& error = in.error()) {
    return *error;
  }
  if (rendition.format == RenditionFormat::jpeg) {
    const auto side = size == 0 ? thumbnail_side_default : size;
    return home::Rendition{rendition.format, side, side};
  }
  if (rendition.format == RenditionFormat::webvtt || rendition.format == RenditionFormat::srt) {
    return home::Rendition{
        .format = rendition.format, .subtitle = track, .start_ms = rendition.start_ms};
  }
  if (query.find("copy") || name.starts_with("segment") || name.starts_with("header")) {
    return rendition;
  }
  if (item.kind == home::ItemKind::video && media::is_film_format(rendition.format)) {
    return planned_for_h264(item, rendition);
  }
  rendition.copies_audio =
      rendition.format != RenditionFormat::mpegts || item.details.audio_codec == "aac";
  return rendition;
}

std::string film_query(const home::Rendition& rendition) {
  std::string query;
  const auto add = [&query](std::string_view name, const auto& value, bool is_set) {
    query += is_set ? fmt::format("{}{}={}", query.empty() ? "" : "&", name, value) : "";
  };
  // A limit above the most that an encoding ever has is no limit, and would be refused.
  const auto add_limit = [&add](std::string_view name, std::uint32_t limit, std::uint32_t most) {
    add(name, limit, limit != 0 && limit <= most);
  };
  add("startMs", rendition.start_ms, rendition.length_ms != 0);
  add("lengthMs", rendition.length_ms, rendition.length_ms != 0);
  add("copy",
      copy_names.at((rendition.copies_video ? 1U : 0U) + (rendition.copies_audio ? 2U : 0U)), true);
  add("keyFrame", 1, rendition.starts_at_key_frame);
  add("background", 1, rendition.is_background);
  add("container", "mp4",
      rendition.format == RenditionFormat::hls_fragment && rendition.length_ms == 0);
  add("sound", rendition.sound.value_or(0), rendition.sound.has_value());
  add("burn", rendition.burnt_subtitle.value_or(0), rendition.burnt_subtitle.has_value());
  add("surround", surround_names.at(static_cast<std::size_t>(rendition.surround)),
      rendition.surround != home::Surround::stereo);
  add_limit("maxBitrateKbps", rendition.bitrate_max_kbps, 100'000);
  add_limit("maxHeight", rendition.height_max, 2160);
  add_limit("maxWidth", rendition.width_max, 2160);
  add_limit("maxFrameRate", rendition.frame_rate_max, media::converted_frame_rate_max);
  add_limit("maxChannels", rendition.channels, 6);
  add_limit("maxSampleRateHz", rendition.sample_rate_hz, 48'000);
  return query;
}

}  // namespace hearth::gateway
