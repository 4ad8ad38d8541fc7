#include "nodes/home/media/playback_plan.hpp"

#include "actors/access/hidden_place.hpp"
#include "nodes/home/media/device_limits.hpp"
#include "nodes/home/media/encoding.hpp"
#include "nodes/home/media/film_plan.hpp"
#include "nodes/home/media/track_choice.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <utility>

namespace hearth::media {

namespace {

using home::ItemKind;
using home::RenditionFormat;

struct RenditionNames {
  RenditionFormat format;
  std::string_view mime;
  std::string_view extension;
  std::string_view container;
};

constexpr std::array rendition_names{
    RenditionNames{RenditionFormat::jpeg, "image/jpeg", "jpg", ""},
    RenditionNames{RenditionFormat::webvtt, "text/vtt; charset=utf-8", "vtt", ""},
    RenditionNames{RenditionFormat::srt, "application/x-subrip", "srt", ""},
    RenditionNames{RenditionFormat::mp3, "audio/mpeg", "mp3", "mp3"},
    RenditionNames{RenditionFormat::aac, "audio/aac", "aac", "adts"},
    RenditionNames{RenditionFormat::opus, "audio/ogg", "opus", "ogg"},
    RenditionNames{RenditionFormat::lpcm, "audio/L16", "pcm", "s16be"},
    RenditionNames{RenditionFormat::mpegts, "video/mp2t", "ts", "mpegts"},
    RenditionNames{RenditionFormat::hls_segment, "video/mp2t", "ts", "mpegts"},
    RenditionNames{RenditionFormat::hls_fragment, "video/mp4", "m4s", "mp4"},
    RenditionNames{RenditionFormat::hls_header, "video/mp4", "mp4", "mp4"},
    RenditionNames{RenditionFormat::flac, "audio/flac", "flac", "flac"},
};

/// The largest picture of the DLNA profile JPEG_LRG.
constexpr std::uint32_t converted_photo_pixels_max = 4096;

RenditionNames names_of(const home::Item& item, RenditionFormat format) {
  const auto found = std::ranges::find(rendition_names, format, &RenditionNames::format);
  return found != rendition_names.end()
             ? *found
             : RenditionNames{format, item.mime, item.extension, item.details.container};
}

bool device_plays(const DeviceAbilities& device, const home::Item& item, RenditionFormat format) {
  const auto names = names_of(item, format);
  return accepts(device, {item.kind, names.mime, names.container, {}, item.details.audio_codec});
}

/// What rules a song's sound out in any container.
std::string song_fault(const home::Item& song, const DeviceAbilities& device,
                       const PlaybackChoices& choices) {
  if (choices.handling_min == Handling::convert) {
    return std::string(reason_of_failure);
  }
  return is_within(bitrate_kbps_of(song), choices.bitrate_max_kbps)
             ? sound_fault(sound_of(song, {}), song.details.bit_depth, device)
             : std::string(reason_of_quality);
}

PlaybackPlan plan_song(const home::Item& song, const DeviceAbilities& device,
                       const PlaybackChoices& choices) {
  auto fault = song_fault(song, device, choices);
  if (fault.empty() && choices.handling_min <= Handling::keep &&
      device_plays(device, song, RenditionFormat::original)) {
    return {.sound = {Handling::keep, std::string(reason_to_keep)}};
  }
  home::Rendition rendition{.bitrate_max_kbps = choices.bitrate_max_kbps, .copies_audio = true};
  for (const auto format : {RenditionFormat::mp3, RenditionFormat::aac, RenditionFormat::opus}) {
    rendition.format = format;
    if (fault.empty() && encoding_of(song, rendition).copies_audio &&
        (format == device.audio_target || device_plays(device, song, format))) {
      return {
          PlaybackMethod::remux, rendition, {}, {Handling::remux, std::string(reason_to_remux)}};
    }
  }
  rendition.copies_audio = false;
  for (const auto format : {device.audio_target, RenditionFormat::mp3}) {
    rendition.format = format;
    // Except for LPCM, whose codec is "pcm_s16be", the extension is FFmpeg's name of the codec.
    const auto codec =
        format == RenditionFormat::lpcm ? "pcm_s16be" : names_of(song, format).extension;
    const auto limits = limits_of(device, codec, song.kind);
    rendition.sample_rate_hz = limits.sample_rate_max_hz;
    rendition.channels = limits.channels_max;
    if (is_within(encoding_of(song, rendition).audio_kbps, rendition.bitrate_max_kbps)) {
      break;
    }
  }
  if (fault.empty()) {
    fault = accepts(device, {.kind = song.kind, .audio_codec = song.details.audio_codec})
                ? "The player does not open this kind of file."
                : codec_fault(song.details.audio_codec);
  }
  return {PlaybackMethod::transcode, rendition, {}, {Handling::convert, std::move(fault)}};
}

PlaybackPlan plan_photo(const home::Item& photo, const DeviceAbilities& device) {
  if (!home::is_withheld(photo) && device_plays(device, photo, RenditionFormat::original)) {
    return {.picture = {Handling::keep, std::string(reason_to_keep)}};
  }
  return {PlaybackMethod::transcode,
          {.format = RenditionFormat::jpeg,
           .width_max = converted_photo_pixels_max,
           .height_max = converted_photo_pixels_max},
          {Handling::convert, "The player does not open this kind of file."}};
}

}  // namespace

PlaybackPlan plan_playback(const home::Item& item, const DeviceAbilities& device,
                           const PlaybackChoices& choices) {
  switch (item.kind) {
    case ItemKind::audio: return plan_song(item, device, choices);
    case ItemKind::video: return plan_film(item, device, choices);
    case ItemKind::image: return plan_photo(item, device);
    case ItemKind::container: break;
  }
  return {};
}

std::string mime_of(const home::Item& item, const home::Rendition& rendition) {
  const auto mime = names_of(item, rendition.format).mime;
  if (rendition.format != RenditionFormat::lpcm) {
    return std::string(mime);
  }
  const auto encoding = encoding_of(item, rendition);
  return fmt::format("{};rate={};channels={}", mime, encoding.sample_rate_hz, encoding.channels);
}

std::string_view extension_of(const home::Item& item, const home::Rendition& rendition) {
  return names_of(item, rendition.format).extension;
}

}  // namespace hearth::media
