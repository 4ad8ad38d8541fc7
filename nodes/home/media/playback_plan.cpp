#include "nodes/home/media/playback_plan.hpp"

#include "nodes/home/media/encoding.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>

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
};

/// The largest picture of the DLNA profile JPEG_LRG.
constexpr std::uint32_t converted_photo_pixels_max = 4096;

RenditionNames names_of(const home::Item& item, RenditionFormat format) {
  const auto found = std::ranges::find(rendition_names, format, &RenditionNames::format);
  return found != rendition_names.end()
             ? *found
             : RenditionNames{format, item.mime, item.extension, item.details.container};
}

bool list_accepts(const std::vector<std::string>& list, std::string_view value) {
  return list.empty() || value.empty() || std::ranges::find(list, value) != list.end();
}

/// Whether the device plays the item's video, if it has any, with this sound in this format.
bool device_plays(const DeviceAbilities& device, const home::Item& item, RenditionFormat format,
                  std::string_view audio_codec) {
  const auto names = names_of(item, format);
  const auto matches = [&](const PlayableFormat& playable) {
    return playable.kind == item.kind && list_accepts(playable.mimes, names.mime) &&
           list_accepts(playable.containers, names.container) &&
           list_accepts(playable.video_codecs, item.details.video_codec) &&
           list_accepts(playable.audio_codecs, audio_codec);
  };
  return std::ranges::count(device.formats, item.kind, &PlayableFormat::kind) == 0 ||
         std::ranges::any_of(device.formats, matches);
}

bool sound_fits(const home::Item& item, const DeviceAbilities& device) {
  return is_within(item.details.sample_rate_hz, device.sample_rate_max_hz) &&
         is_within(item.details.channels, device.channels_max) &&
         (item.kind != ItemKind::audio ||
          is_within(item.details.bit_depth, device.audio_bit_depth_max));
}

bool picture_fits(const home::Item& item, const DeviceAbilities& device) {
  return is_within(item.width, device.width_max) && is_within(item.height, device.height_max) &&
         is_within(item.details.bit_depth, device.video_bit_depth_max) &&
         (item.details.video_codec != "h264" ||
          is_within(item.details.video_level, device.h264_level_max));
}

PlaybackPlan plan_track(const home::Item& item, const DeviceAbilities& device,
                        home::Rendition rendition) {
  rendition.copies_audio = true;
  for (const auto format : {RenditionFormat::mp3, RenditionFormat::aac, RenditionFormat::opus}) {
    rendition.format = format;
    if (encoding_of(item, rendition).copies_audio &&
        (format == device.audio_target ||
         device_plays(device, item, format, item.details.audio_codec))) {
      return {PlaybackMethod::remux, rendition};
    }
  }
  rendition.copies_audio = false;
  rendition.format = device.audio_target;
  if (!is_within(encoding_of(item, rendition).audio_kbps, rendition.bitrate_max_kbps)) {
    rendition.format = RenditionFormat::mp3;
  }
  return {PlaybackMethod::transcode, rendition};
}

/// H.264 and AAC are what a transcode would give, so copying them needs no entry in `formats`.
PlaybackPlan plan_film(const home::Item& item, const DeviceAbilities& device,
                       home::Rendition rendition) {
  const auto& details = item.details;
  rendition.format = RenditionFormat::mpegts;
  rendition.width_max = device.width_max;
  rendition.height_max = device.height_max;
  rendition.copies_video =
      picture_fits(item, device) &&
      (details.video_codec == "h264" ? details.bit_depth <= 8
                                     : device_plays(device, item, rendition.format, "aac"));
  rendition.copies_audio = details.audio_codec == "aac" ||
                           device_plays(device, item, rendition.format, details.audio_codec);
  const auto encoding = encoding_of(item, rendition);
  rendition.copies_video = encoding.copies_video;
  rendition.copies_audio = encoding.copies_audio && encoding.copies_video;
  return {rendition.copies_video ? PlaybackMethod::remux : PlaybackMethod::transcode, rendition};
}

}  // namespace

PlaybackPlan plan_playback(const home::Item& item, const DeviceAbilities& device,
                           std::uint32_t bitrate_max_kbps) {
  const bool is_playable =
      device_plays(device, item, RenditionFormat::original, item.details.audio_codec);
  if (item.kind == ItemKind::image && !is_playable) {
    return {PlaybackMethod::transcode,
            {.format = RenditionFormat::jpeg,
             .width_max = converted_photo_pixels_max,
             .height_max = converted_photo_pixels_max}};
  }
  const bool fits =
      is_playable && sound_fits(item, device) && is_within(bitrate_kbps_of(item), bitrate_max_kbps);
  const home::Rendition limits{.bitrate_max_kbps = bitrate_max_kbps,
                               .sample_rate_hz = device.sample_rate_max_hz,
                               .channels = device.channels_max};
  if (item.kind == ItemKind::audio && !fits) {
    return plan_track(item, device, limits);
  }
  if (item.kind == ItemKind::video && !(fits && picture_fits(item, device))) {
    return plan_film(item, device, limits);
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
