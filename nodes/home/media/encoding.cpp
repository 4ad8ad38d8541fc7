#include "nodes/home/media/encoding.hpp"

#include <algorithm>
#include <initializer_list>
#include <string_view>

namespace hearth::media {

namespace {

using home::RenditionFormat;

constexpr std::uint64_t rendition_time_max_ms = std::uint64_t{1000} * 3600 * 1000;
constexpr std::uint64_t segment_length_max_ms = 60'000;
/// What MPEG-TS needs for its tables and for padding each frame to whole packets.
constexpr std::uint32_t transport_overhead_kbps = 60;

std::uint32_t capped(std::uint32_t value, std::uint32_t limit) {
  return is_within(value, limit) ? value : limit;
}

/// The last of the ascending `steps` that is at most `value`, or else the first.
std::uint32_t step_below(std::uint32_t value, std::initializer_list<std::uint32_t> steps) {
  return *(std::upper_bound(steps.begin() + 1, steps.end(), value) - 1);
}

bool is_transport_stream(RenditionFormat format) {
  return format == RenditionFormat::mpegts || format == RenditionFormat::hls_segment;
}

bool carries_audio(RenditionFormat format, std::string_view codec) {
  switch (format) {
    case RenditionFormat::mp3: return codec == "mp3";
    case RenditionFormat::aac: return codec == "aac";
    case RenditionFormat::opus: return codec == "opus";
    case RenditionFormat::mpegts:
      return codec == "aac" || codec == "ac3" || codec == "eac3" || codec == "mp3" ||
             codec == "mp2";
    default: return false;
  }
}

bool can_copy_audio(const home::Item& item, const home::Rendition& rendition) {
  return carries_audio(rendition.format, item.details.audio_codec) &&
         is_within(item.details.sample_rate_hz, rendition.sample_rate_hz) &&
         is_within(item.details.channels, rendition.channels);
}

/// Phones store upright films on their side with a rotation, which MPEG-TS cannot carry.
bool may_be_rotated(const home::Item& item) {
  const auto& container = item.details.container;
  return item.height > item.width &&
         (container == "mp4" || container == "mov" || container == "3gp");
}

/// HLS segments must start with a key frame, and AVI and ASF have no presentation timestamps.
bool can_copy_video(const home::Item& item, const home::Rendition& rendition) {
  const auto& codec = item.details.video_codec;
  return rendition.format == RenditionFormat::mpegts && !may_be_rotated(item) &&
         (codec == "h264" || codec == "hevc" || codec == "mpeg2video") &&
         item.details.container != "avi" && item.details.container != "asf" &&
         is_within(item.width, rendition.width_max) && is_within(item.height, rendition.height_max);
}

void choose_audio(const home::Item& item, const home::Rendition& rendition, Encoding& encoding) {
  const auto limit_kbps = rendition.bitrate_max_kbps;
  const auto format = rendition.format;
  // Devices can be relied on for 44.1 and 48 kHz only.
  const bool prefers_44100 =
      item.details.sample_rate_hz % 11'025 == 0 && !is_transport_stream(format);
  auto rate_hz = capped(prefers_44100 ? 44'100 : 48'000, rendition.sample_rate_hz);
  encoding.channels = capped(item.details.channels == 1 ? 1 : 2, rendition.channels);
  if (encoding.has_video) {
    encoding.audio_kbps = capped(160, limit_kbps / 6);
  } else if (format == RenditionFormat::mp3) {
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
  if (format == RenditionFormat::lpcm) {
    encoding.audio_kbps = encoding.sample_rate_hz * encoding.channels * 16 / 1000;
  }
}

/// The height of the largest 16:9 picture that looks good at this rate.
std::uint32_t height_for_rate(std::uint32_t video_max_kbps) {
  if (is_within(3500, video_max_kbps)) {
    return 1080;
  }
  if (video_max_kbps >= 1400) {
    return 720;
  }
  return video_max_kbps >= 700 ? 540 : 360;
}

void choose_video(const home::Rendition& rendition, Encoding& encoding) {
  if (rendition.bitrate_max_kbps != 0) {
    const auto payload_kbps = std::min(rendition.bitrate_max_kbps, 40'000U) * 9 / 10;
    const auto others_kbps = encoding.audio_kbps + transport_overhead_kbps;
    encoding.video_max_kbps = std::max(payload_kbps, others_kbps + 16) - others_kbps;
  }
  const auto height = height_for_rate(encoding.video_max_kbps);
  encoding.width_max = capped(height * 16 / 9, rendition.width_max);
  encoding.height_max = capped(height, rendition.height_max);
}

/// What is wrong with the numbers of `rendition`, or null.
const char* fault_in_limits(const home::Rendition& rendition, const Encoding& encoding) {
  if (!is_within(encoding.has_video ? 100 : 8, rendition.bitrate_max_kbps)) {
    return "the bit-rate limit must be at least 8 kbit/s for audio and 100 kbit/s for video";
  }
  if (!is_within(encoding.audio_kbps, rendition.bitrate_max_kbps)) {
    return "LPCM exceeds the bit-rate limit: ask for MP3, AAC or Opus";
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
  if (rendition.format == RenditionFormat::hls_segment &&
      (rendition.length_ms == 0 || rendition.length_ms > segment_length_max_ms)) {
    return "an HLS segment needs a length of at most 60 seconds";
  }
  return nullptr;
}

}  // namespace

bool is_transcoded(RenditionFormat format) {
  return format >= RenditionFormat::mp3 && format <= RenditionFormat::hls_segment;
}

std::uint64_t bitrate_kbps_of(const home::Item& item) {
  return item.details.bitrate_kbps != 0 || item.duration_ms == 0 ? item.details.bitrate_kbps
                                                                 : item.size * 8 / item.duration_ms;
}

Encoding encoding_of(const home::Item& item, const home::Rendition& rendition) {
  Encoding encoding;
  encoding.has_video = item.kind == home::ItemKind::video && is_transport_stream(rendition.format);
  const bool fits = is_within(bitrate_kbps_of(item), rendition.bitrate_max_kbps);
  encoding.copies_audio = rendition.copies_audio && fits && can_copy_audio(item, rendition);
  choose_audio(item, rendition, encoding);
  if (encoding.has_video) {
    encoding.copies_video = rendition.copies_video && fits && can_copy_video(item, rendition);
    // The rate of copied sound is unknown, so it cannot share a limit with encoded video.
    encoding.copies_audio &= encoding.copies_video || rendition.bitrate_max_kbps == 0;
    choose_video(rendition, encoding);
  }
  return encoding;
}

Result<void> check_transcode(const home::Item& item, const home::Rendition& rendition) {
  if (!is_transcoded(rendition.format) ||
      (item.kind != home::ItemKind::audio && item.kind != home::ItemKind::video)) {
    return Error{ErrorCode::not_convertible, "only audio and video can be transcoded"};
  }
  if (const auto* fault = fault_in_limits(rendition, encoding_of(item, rendition))) {
    return Error{ErrorCode::value_invalid, fault};
  }
  if (item.duration_ms != 0 && rendition.start_ms >= item.duration_ms) {
    return Error{ErrorCode::range_invalid, "the start lies after the end of the item"};
  }
  return {};
}

}  // namespace hearth::media
