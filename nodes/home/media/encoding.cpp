#include "nodes/home/media/encoding.hpp"

#include "actors/library/names/plain_flac.hpp"
#include "nodes/home/media/film_encoding.hpp"
#include "nodes/home/media/track_choice.hpp"

#include <algorithm>
#include <string_view>

namespace hearth::media {

namespace {

using home::RenditionFormat;

constexpr std::uint64_t rendition_time_max_ms = std::uint64_t{1000} * 3600 * 1000;
constexpr std::uint64_t segment_length_max_ms = 60'000;

bool carries_audio(RenditionFormat format, std::string_view codec) {
  switch (format) {
    case RenditionFormat::mp3: return codec == "mp3";
    case RenditionFormat::aac: return codec == "aac";
    case RenditionFormat::opus: return codec == "opus";
    default: return false;
  }
}

bool can_copy_audio(const home::Item& item, const home::Rendition& rendition) {
  const auto sound = sound_of(item, rendition.sound);
  return carries_audio(rendition.format, sound.codec) &&
         is_within(sound.sample_rate_hz, rendition.sample_rate_hz) &&
         is_within(sound.channels, rendition.channels);
}

void choose_audio(const home::Item& item, const home::Rendition& rendition, Encoding& encoding) {
  const auto limit_kbps = rendition.bitrate_max_kbps;
  const auto format = rendition.format;
  // Devices can be relied on for 44.1 and 48 kHz only.
  const bool prefers_44100 = item.details.sample_rate_hz % 11'025 == 0;
  auto rate_hz = capped(prefers_44100 ? 44'100 : 48'000, rendition.sample_rate_hz);
  const bool is_exact = rendition.has_exact_rate && rendition.sample_rate_hz != 0;
  rate_hz = is_exact ? rendition.sample_rate_hz : rate_hz;
  encoding.channels = capped(item.details.channels == 1 ? 1 : 2, rendition.channels);
  if (format == RenditionFormat::mp3) {
    encoding.audio_kbps =
        step_below(capped(320, limit_kbps),
                   {8, 16, 24, 32, 40, 48, 56, 64, 80, 96, 112, 128, 160, 192, 224, 256, 320});
    rate_hz = capped(rate_hz, encoding.audio_kbps < 48 ? 24'000 : 0);
  } else {
    encoding.audio_kbps =
        capped(encoding.channels * (format == RenditionFormat::opus ? 80 : 128), limit_kbps);
  }
  encoding.sample_rate_hz =
      format == RenditionFormat::opus
          ? 48'000
          : step_below(rate_hz, {8000, 11'025, 16'000, 22'050, 24'000, 32'000, 44'100, 48'000});
  if (format == RenditionFormat::flac) {
    const auto whole = home::PlainFlac::of(item.details);
    const bool keeps_rate = is_within(whole.sample_rate_hz, rendition.sample_rate_hz);
    encoding.sample_rate_hz = keeps_rate ? whole.sample_rate_hz : encoding.sample_rate_hz;
    if (is_exact) {
      encoding.sample_rate_hz =
          step_below(rate_hz, {8000, 11'025, 16'000, 22'050, 24'000, 32'000, 44'100, 48'000, 88'200,
                               96'000, 176'400, 192'000});
    }
    encoding.channels =
        is_within(whole.channels, rendition.channels) ? whole.channels : encoding.channels;
    encoding.bit_depth = whole.bit_depth;
  }
  if (format == RenditionFormat::lpcm || format == RenditionFormat::flac) {
    encoding.audio_kbps = encoding.sample_rate_hz * encoding.channels * encoding.bit_depth / 1000;
  } else if (format == RenditionFormat::mp3 && encoding.sample_rate_hz < 32'000) {
    encoding.audio_kbps = capped(encoding.audio_kbps, encoding.sample_rate_hz < 16'000 ? 64 : 160);
  } else if (format == RenditionFormat::opus) {
    encoding.audio_kbps -= encoding.audio_kbps % 2;  // A packet of 20 ms then has whole bytes.
  }
}

/// What is wrong with the numbers of `rendition`, or null.
const char* fault_in_limits(const home::Rendition& rendition, const Encoding& encoding) {
  if (!is_within(encoding.has_video ? 100 : 8, rendition.bitrate_max_kbps)) {
    return "the bit-rate limit must be at least 8 kbit/s for audio and 100 kbit/s for video";
  }
  if (!is_within(encoding.audio_kbps, rendition.bitrate_max_kbps)) {
    return "lossless sound exceeds the bit-rate limit: ask for MP3, AAC or Opus";
  }
  if (!is_within(8000, rendition.sample_rate_hz)) {
    return "the sample rate must be at least 8000 Hz";
  }
  if (!is_within(16, rendition.width_max) || !is_within(16, rendition.height_max)) {
    return "the width and the height must be at least 16 pixels";
  }
  if (std::max(rendition.start_ms, rendition.length_ms) > rendition_time_max_ms) {
    return "the start and the length must be at most 1000 hours";
  }
  if (is_hls(rendition.format) &&
      (rendition.length_ms == 0 || rendition.length_ms > segment_length_max_ms)) {
    return "an HLS segment needs a length of at most 60 seconds";
  }
  return nullptr;
}

}  // namespace

bool is_transcoded(RenditionFormat format) {
  return is_film_format(format) || is_music(format);
}

bool is_music(RenditionFormat format) {
  return (format >= RenditionFormat::mp3 && format <= RenditionFormat::lpcm) ||
         format == RenditionFormat::flac;
}

std::uint64_t bitrate_kbps_of(const home::Item& item) {
  return item.details.bitrate_kbps != 0 || item.duration_ms == 0 ? item.details.bitrate_kbps
                                                                 : item.size * 8 / item.duration_ms;
}

Encoding encoding_of(const home::Item& item, const home::Rendition& rendition) {
  if (is_film_format(rendition.format)) {
    return film_encoding_of(item, rendition);
  }
  Encoding encoding;
  const bool fits = is_within(bitrate_kbps_of(item), rendition.bitrate_max_kbps);
  encoding.copies_audio = rendition.copies_audio && fits && can_copy_audio(item, rendition);
  choose_audio(item, rendition, encoding);
  return encoding;
}

Result<void> check_decodable(const home::Item& item, const home::Rendition& rendition) {
  const auto encoding = encoding_of(item, rendition);
  if (item.details.picture.is_undecodable && encoding.has_video && !encoding.copies_video) {
    return Error{ErrorCode::not_convertible,
                 "the home cannot decode this film's picture (" + item.details.video_codec +
                     "): play the original in a player that can, or convert it to H.264 or HEVC"};
  }
  return {};
}

Result<void> check_transcode(const home::Item& item, const home::Rendition& rendition) {
  if (!is_transcoded(rendition.format) ||
      (item.kind != home::ItemKind::audio && item.kind != home::ItemKind::video)) {
    return Error{ErrorCode::not_convertible, "only audio and video can be transcoded"};
  }
  if (const auto* fault = fault_in_limits(rendition, encoding_of(item, rendition))) {
    return Error{ErrorCode::value_invalid, fault};
  }
  if (rendition.sound >= item.details.sounds.size() ||
      rendition.burnt_subtitle >= item.details.picture_subtitles.size()) {
    return Error{ErrorCode::value_invalid, "the film has no such track: use an index of its lists"};
  }
  if (item.duration_ms != 0 && rendition.start_ms >= item.duration_ms) {
    return Error{ErrorCode::range_invalid, "the start lies after the end of the item"};
  }
  return check_decodable(item, rendition);
}

}  // namespace hearth::media
