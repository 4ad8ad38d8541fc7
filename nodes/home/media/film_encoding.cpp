#include "nodes/home/media/film_encoding.hpp"

#include "actors/access/hidden_place.hpp"
#include "nodes/home/media/track_choice.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace hearth::media {

namespace {

/// What MPEG-TS needs for its tables and for padding each frame to whole packets.
constexpr std::uint32_t transport_overhead_kbps = 60;
/// Below this limit, the picture needs the bits more than the rear speakers do.
constexpr std::uint32_t surround_limit_min_kbps = 4000;
/// Below this rate, twice the frames would cost more in detail than they bring in motion.
constexpr std::uint32_t fields_limit_min_kbps = 1400;
/// A copied segment lasts at least from one key frame to the next.
constexpr std::uint32_t key_frame_gap_max_ms = 30'000;

bool is_fragmented(home::RenditionFormat format) {
  return format == home::RenditionFormat::hls_fragment ||
         format == home::RenditionFormat::hls_header;
}

bool carries_sound(home::RenditionFormat format, std::string_view codec) {
  if (codec == "ac3" || codec == "eac3") {
    return format != home::RenditionFormat::hls_segment;
  }
  return codec == "aac" ||
         (format == home::RenditionFormat::mpegts && (codec == "mp3" || codec == "mp2"));
}

bool carries_picture(home::RenditionFormat format, std::string_view codec) {
  if (format == home::RenditionFormat::mpegts) {
    return codec == "h264" || codec == "hevc" || codec == "mpeg2video";
  }
  return codec == "h264" ||
         (is_fragmented(format) && (codec == "hevc" || codec == "av1" || codec == "vp9"));
}

/// Phones store upright films on their side. Until a film from an early release is read again,
/// its entry does not say whether it is one.
bool may_be_turned(const home::Item& item) {
  const auto& picture = item.details.picture;
  const auto& container = item.details.container;
  return picture.pixel_width != 0
             ? picture.orientation > 1
             : item.height > item.width &&
                   (container == "mp4" || container == "mov" || container == "3gp");
}

void choose_film_sound(const home::SoundTrack& sound, const home::Rendition& rendition,
                       Encoding& encoding) {
  const auto limit_kbps = rendition.bitrate_max_kbps;
  encoding.sample_rate_hz =
      step_below(capped(48'000, rendition.sample_rate_hz),
                 {8000, 11'025, 16'000, 22'050, 24'000, 32'000, 44'100, 48'000});
  if (rendition.surround != home::Surround::stereo && sound.channels > 2 &&
      is_within(6, rendition.channels) && is_within(surround_limit_min_kbps, limit_kbps) &&
      encoding.sample_rate_hz >= 32'000) {
    encoding.is_ac3 =
        rendition.surround == home::Surround::ac3 && carries_sound(rendition.format, "ac3");
    encoding.channels = 6;
    encoding.audio_kbps = encoding.is_ac3 ? 448 : 384;
    return;
  }
  encoding.channels = capped(sound.channels == 1 ? 1 : 2, rendition.channels);
  encoding.audio_kbps = encoding.has_video ? capped(160, limit_kbps / 6)
                                           : capped(encoding.channels * 128, limit_kbps);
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

/// The picture gets square pixels by stretching one side, so that the other keeps its detail.
void choose_picture_size(const home::Item& item, Encoding& encoding) {
  const auto& picture = item.details.picture;
  if (item.width == 0 || item.height == 0 || picture.pixel_width == 0 ||
      picture.pixel_height == 0) {
    return;
  }
  auto shape = static_cast<double>(picture.pixel_width) / picture.pixel_height;
  shape = picture.orientation > 4 ? 1 / shape : shape;
  const auto wide = item.width * std::max(shape, 1.0);
  const auto high = item.height / std::min(shape, 1.0);
  const auto scale = std::min({1.0, encoding.width_max / wide, encoding.height_max / high});
  const auto even = [scale](double side) {
    return std::max(2U, static_cast<std::uint32_t>(std::lround(side * scale)) / 2 * 2);
  };
  encoding.width = even(wide);
  encoding.height = even(high);
}

void choose_frame_rate(const home::Item& item, const home::Rendition& rendition,
                       Encoding& encoding) {
  const auto& picture = item.details.picture;
  const auto tolerated_mhz = capped(converted_frame_rate_max, rendition.frame_rate_max) * 1010;
  // No standard has more than 30 interlaced frames a second, so a higher rate counts fields.
  const auto frames_mhz =
      picture.frame_rate_mhz / (picture.is_interlaced && picture.frame_rate_mhz > 45'000 ? 2 : 1);
  encoding.shows_fields = picture.is_interlaced && 2 * frames_mhz <= tolerated_mhz &&
                          is_within(fields_limit_min_kbps, encoding.video_max_kbps);
  encoding.frame_step = frames_mhz == 0 ? 1 : (frames_mhz - 1) / tolerated_mhz + 1;
  encoding.frame_rate_mhz = frames_mhz * (encoding.shows_fields ? 2 : 1) / encoding.frame_step;
}

void choose_picture(const home::Item& item, const home::Rendition& rendition, Encoding& encoding) {
  if (rendition.bitrate_max_kbps != 0) {
    const auto payload_kbps = std::min(rendition.bitrate_max_kbps, 40'000U) * 9 / 10;
    const auto others_kbps = encoding.audio_kbps + transport_overhead_kbps;
    encoding.video_max_kbps = std::max(payload_kbps, others_kbps + 16) - others_kbps;
  }
  auto height = height_for_rate(encoding.video_max_kbps);
  auto width = height * 16 / 9;
  if (item.height > item.width) {
    std::swap(width, height);
  }
  encoding.width_max = capped(width, rendition.width_max);
  encoding.height_max = capped(height, rendition.height_max);
  choose_picture_size(item, encoding);
  choose_frame_rate(item, rendition, encoding);
}

}  // namespace

bool is_hls(home::RenditionFormat format) {
  return format == home::RenditionFormat::hls_segment || is_fragmented(format);
}

bool is_film_format(home::RenditionFormat format) {
  return format == home::RenditionFormat::mpegts || is_hls(format);
}

bool is_within_frame_rate(const home::Item& item, std::uint32_t frame_rate_max) {
  return is_within(item.details.picture.frame_rate_mhz, std::uint64_t{frame_rate_max} * 1010);
}

unsigned encoded_level(const Encoding& encoding) {
  const auto blocks = ((encoding.width + 15) / 16) * ((encoding.height + 15) / 16);
  const auto blocks_each_second = blocks * (encoding.frame_rate_mhz / 1000.0);
  if (blocks != 0 && blocks <= 3600 && blocks_each_second <= 108'000) {
    return 31;
  }
  return blocks_each_second <= 245'760 ? 40 : 42;
}

BitRates picture_rates_of(const home::Item& film) {
  const auto& picture = film.details.picture;
  if (picture.own_mean_kbps != 0) {
    return {picture.own_mean_kbps, picture.own_peak_kbps};
  }
  const auto mean_kbps = bitrate_kbps_of(film);
  return {mean_kbps, picture.peak_kbps != 0 ? std::max<std::uint64_t>(mean_kbps, picture.peak_kbps)
                                            : 2 * mean_kbps};
}

BitRates converted_rates_of(const home::Item& film, const Encoding& encoding) {
  constexpr double peak_min_kbps = 100;
  const double pixels = encoding.width != 0 ? encoding.width * encoding.height
                                            : encoding.width_max * encoding.height_max;
  const auto frame_rate = std::max(encoding.frame_rate_mhz / 1000.0, 24.0);
  // At constant quality, x264 seldom needs more than a quarter of a bit for each pixel.
  const auto most_kbps = std::max(pixels * frame_rate / 4000, peak_min_kbps);
  const auto source = picture_rates_of(film);
  if (source.mean_kbps == 0) {
    return {static_cast<std::uint64_t>(most_kbps / 2), static_cast<std::uint64_t>(most_kbps)};
  }
  // Nor does it need much more than the source, and less for a smaller picture.
  const auto& codec = film.details.video_codec;
  const auto stored_pixels = std::max(static_cast<double>(film.width) * film.height, pixels);
  const auto factor = (codec == "hevc" || codec == "av1" || codec == "vp9" ? 1.5 : 1.0) *
                      std::pow(pixels / stored_pixels, 0.75);
  const auto peak_kbps = std::clamp(1.5 * factor * static_cast<double>(source.peak_kbps),
                                    std::max(most_kbps / 12, peak_min_kbps), most_kbps);
  const auto mean_kbps = std::min(factor * static_cast<double>(source.mean_kbps), peak_kbps);
  return {static_cast<std::uint64_t>(mean_kbps), static_cast<std::uint64_t>(peak_kbps)};
}

std::string_view obstacle_to_copy(const home::Item& item, const home::Rendition& rendition) {
  const auto& details = item.details;
  if (rendition.burnt_subtitle) {
    return "Subtitles are drawn into the picture.";
  }
  if (!carries_picture(rendition.format, details.video_codec)) {
    return "The stream cannot carry the picture's codec.";
  }
  // A guest's copy loses its SEI messages, and an open GOP of H.264 needs their recovery points.
  if (home::is_withheld(item) && details.video_codec != "hevc" &&
      (details.video_codec != "h264" || !details.picture.has_closed_gops)) {
    return "A copy could tell where it was recorded.";
  }
  if (may_be_turned(item)) {
    return "The picture must be turned upright.";
  }
  if (details.container == "avi" || details.container == "asf") {
    return "The file does not say when to show each frame.";
  }
  // The prober lists no key frames of an MP4 whose edit list hides its first frames.
  if ((details.container == "mp4" || details.container == "mov") &&
      details.picture.key_frame_gap_ms == 0 && details.picture.key_frame_search_ms != 0) {
    return "A copy would show frames that were cut from the film's start.";
  }
  if (!is_hls(rendition.format)) {
    return {};
  }
  if (!is_within_frame_rate(item, converted_frame_rate_max)) {
    return "HLS allows at most 60 frames a second.";
  }
  const auto gap_ms = details.picture.key_frame_gap_ms;
  return gap_ms == 0 || gap_ms > key_frame_gap_max_ms
             ? "The file lists too few key frames to seek in a copy."
             : "";
}

Encoding film_encoding_of(const home::Item& item, const home::Rendition& rendition) {
  Encoding encoding;
  encoding.has_video = item.kind == home::ItemKind::video;
  const auto sound = sound_of(item, rendition.sound);
  const bool fits = is_within(bitrate_kbps_of(item), rendition.bitrate_max_kbps);
  const bool has_index = item.details.picture.key_frame_gap_ms != 0;
  // Segments cut copied sound by its timestamps, which only a file with an index keeps steady. A
  // player stalls or loses step where a copy has nothing, and a stream cannot begin there.
  encoding.copies_audio = rendition.copies_audio && fits &&
                          carries_sound(rendition.format, sound.codec) &&
                          is_within(sound.sample_rate_hz, rendition.sample_rate_hz) &&
                          is_within(sound.channels, rendition.channels) &&
                          (is_hls(rendition.format) ? has_index && !sound.has_gaps
                                                    : rendition.start_ms == 0 || !sound.has_gaps);
  choose_film_sound(sound, rendition, encoding);
  if (encoding.has_video) {
    // Without an index, nobody knows at what time a copy would begin after a seek.
    const bool has_known_start = is_hls(rendition.format) ? rendition.starts_at_key_frame
                                                          : rendition.start_ms == 0 || has_index;
    encoding.copies_video = rendition.copies_video && fits && has_known_start &&
                            obstacle_to_copy(item, rendition).empty() &&
                            is_within(item.width, rendition.width_max) &&
                            is_within(item.height, rendition.height_max) &&
                            is_within_frame_rate(item, rendition.frame_rate_max);
    // The rate of copied sound is unknown, so it cannot share a limit with encoded video.
    encoding.copies_audio &= encoding.copies_video || rendition.bitrate_max_kbps == 0;
    choose_picture(item, rendition, encoding);
    if (is_hls(rendition.format) && !encoding.copies_video) {
      // A playlist states the peak before the picture is made, so the encoder is held to it.
      const auto peak_kbps = converted_rates_of(item, encoding).peak_kbps;
      encoding.video_max_kbps =
          capped(static_cast<std::uint32_t>(peak_kbps), encoding.video_max_kbps);
    }
  }
  return encoding;
}

}  // namespace hearth::media
