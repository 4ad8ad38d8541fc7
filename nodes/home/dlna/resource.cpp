#include "nodes/home/dlna/resource.hpp"

#include "messages/base/language.hpp"
#include "messages/base/text.hpp"
#include "nodes/common/http/text.hpp"
#include "nodes/home/dlna/wire_text.hpp"
#include "nodes/home/media/encoding.hpp"

#include <algorithm>
#include <cstddef>
#include <fmt/format.h>
#include <utility>

namespace hearth::dlna {

namespace {

// Both announce DLNA 1.5, background transfer and connection stalling.
constexpr std::string_view streaming_flags = "01700000000000000000000000000000";
constexpr std::string_view interactive_flags = "00f00000000000000000000000000000";

bool is_alphanumeric(char c) {
  return http::is_digit(c) || (ascii_lower(c) >= 'a' && ascii_lower(c) <= 'z');
}

const media::DeviceAbilities& common_abilities() {
  static const media::DeviceAbilities abilities{
      .formats = {{home::ItemKind::audio, {"audio/mpeg"}},
                  {home::ItemKind::video, {"video/mp4", "video/mp2t"}, {}, {"h264"}, {"aac"}},
                  {home::ItemKind::image, {"image/jpeg"}}},
      .channels_max = 2,
      .width_max = 1920,
      .height_max = 1088,
      .video_bit_depth_max = 8,
      .frame_rate_max = 60,
      .shows_hdr = false};
  return abilities;
}

std::string_view picture_profile(std::string_view mime, std::uint32_t width, std::uint32_t height) {
  const auto fits = [width, height](std::uint32_t x, std::uint32_t y) {
    return width <= x && height <= y;
  };
  if (width == 0 || !fits(4096, 4096)) {
    return "";
  }
  if (mime == "image/jpeg") {
    return fits(640, 480) ? "JPEG_SM" : fits(1024, 768) ? "JPEG_MED" : "JPEG_LRG";
  }
  return mime == "image/png" ? "PNG_LRG" : mime == "image/gif" && fits(1600, 1200) ? "GIF_LRG" : "";
}

std::string_view audio_profile(std::string_view mime, const home::ItemDetails& audio) {
  if (audio.channels > 2 || audio.sample_rate_hz > 48'000) {
    return "";
  }
  if (mime == "audio/mpeg" && audio.audio_codec != "mp2") {
    return audio.sample_rate_hz == 0 || audio.sample_rate_hz >= 32'000 ? "MP3" : "MP3X";
  }
  if (mime == "audio/mp4" && audio.audio_codec == "aac") {
    return audio.bitrate_kbps <= 320 ? "AAC_ISO_320" : "AAC_ISO";
  }
  if (mime == "audio/aac") {
    return audio.bitrate_kbps <= 320 ? "AAC_ADTS_320" : "AAC_ADTS";
  }
  if (audio.audio_codec == "wmav1" || audio.audio_codec == "wmav2") {
    return audio.bitrate_kbps <= 193 ? "WMABASE" : "WMAFULL";
  }
  return mime.starts_with("audio/L16") && audio.sample_rate_hz >= 44'100 ? "LPCM" : "";
}

/// TVs refuse a film with a wrong name more often than one with none, so most films get none.
std::string_view video_profile(const home::Item& item) {
  const auto& film = item.details;
  if (item.mime == "video/mpeg" && film.video_codec == "mpeg2video" && item.width <= 720) {
    return item.height == 576 ? "MPEG_PS_PAL" : item.height == 480 ? "MPEG_PS_NTSC" : "";
  }
  const bool fits_high_profile = item.mime == "video/mp4" && film.video_codec == "h264" &&
                                 film.audio_codec == "aac" && film.video_level <= 40 &&
                                 film.bit_depth <= 8 && film.channels <= 2 && item.width <= 1920 &&
                                 item.height <= 1080;
  return fits_high_profile ? "AVC_MP4_HP_HD_AAC" : "";
}

std::string_view profile_name(const home::Item& item, const Resource& resource,
                              const DeviceProfile& profile) {
  const bool is_original = resource.rendition.format == home::RenditionFormat::original;
  if (item.kind == home::ItemKind::image) {
    return is_original ? picture_profile(item.mime, item.width, item.height) : "JPEG_LRG";
  }
  if (item.kind == home::ItemKind::video) {
    if (!profile.video_profile_names) {
      return "";
    }
    return is_original ? video_profile(item) : std::string_view(profile.mpegts_profile);
  }
  if (is_original) {
    return audio_profile(item.mime, item.details);
  }
  const auto encoding = media::encoding_of(item, resource.rendition);
  const home::ItemDetails encoded{.bitrate_kbps = encoding.audio_kbps,
                                  .sample_rate_hz = encoding.sample_rate_hz,
                                  .channels = encoding.channels};
  return audio_profile(resource.mime, encoding.copies_audio ? item.details : encoded);
}

std::string features_of(const Resource& resource, std::string_view name) {
  const auto format = resource.rendition.format;
  const bool seeks_by_byte = !media::is_transcoded(format);
  const bool seeks_by_time = !seeks_by_byte && resource.duration_ms != 0;
  return concatenate(
      name.empty() ? "" : "DLNA.ORG_PN=", name, name.empty() ? "" : ";",
      "DLNA.ORG_OP=", seeks_by_time ? "1" : "0", seeks_by_byte ? "1" : "0",
      ";DLNA.ORG_CI=", format == home::RenditionFormat::original ? "0" : "1",
      ";DLNA.ORG_FLAGS=", resource.is_streamed ? streaming_flags : interactive_flags);
}

Resource picture_resource(Variant variant) {
  const bool is_thumbnail = variant.number == thumbnail_picture.number;
  const auto width = static_cast<std::uint32_t>(variant.number);
  const auto height = is_thumbnail ? width : width * 3 / 4;
  Resource resource{variant, {home::RenditionFormat::jpeg, width, height}, "image/jpeg", "jpg"};
  resource.features = features_of(
      resource, is_thumbnail ? "JPEG_TN" : picture_profile(resource.mime, width, height));
  return resource;
}

Resource subtitle_resource(const home::Item& item, Variant variant) {
  const auto track = static_cast<std::uint32_t>(variant.number);
  Resource resource{variant,
                    {.format = home::RenditionFormat::srt,
                     .subtitle = track,
                     .start_ms = variant.subtitle_start_ms},
                    "text/srt",
                    "srt",
                    "*"};
  if (track < item.details.subtitles.size()) {
    const auto& subtitle = item.details.subtitles[track];
    const auto* language = find_language(subtitle.language);
    resource.label =
        concatenate(language != nullptr ? language->code : "subtitles",
                    subtitle.is_forced ? ".forced" : "", subtitle.is_for_deaf ? ".SDH" : "");
  }
  return resource;
}

/// Without a choice or a language, a full track beside the film comes before forced lines. A TV
/// takes only one file, and its remote control can turn that off but cannot get another.
std::optional<std::uint32_t> first_subtitle(const home::Item& item, Variant variant,
                                            const media::PlaybackPlan& plan) {
  const auto& tracks = item.details.subtitles;
  const auto planned = plan.subtitles.track;
  if (variant.chooses_subtitles() || plan.rendition.burnt_subtitle ||
      (planned && *planned < tracks.size() && !tracks[*planned].is_forced)) {
    return planned;
  }
  const auto beside = std::ranges::find_if(
      tracks, [](const auto& track) { return track.is_external && !track.is_forced; });
  return beside == tracks.end() ? planned : static_cast<std::uint32_t>(beside - tracks.begin());
}

}  // namespace

Resource resource_of(const home::Item& item, const DeviceProfile& profile, Variant variant) {
  if (variant.form == Form::picture) {
    return picture_resource(variant);
  }
  if (variant.form == Form::subtitle) {
    return subtitle_resource(item, variant);
  }
  const auto& abilities = variant.form == Form::fallback ? common_abilities() : profile.abilities;
  const auto plan = media::plan_playback(item, abilities,
                                         {.bitrate_max_kbps = profile.bitrate_max_kbps,
                                          .sound = variant.sound,
                                          .subtitle = variant.subtitle,
                                          .wants_forced_only = variant.wants_forced_only});
  Resource resource{variant, plan.rendition};
  resource.sound = plan.sound.track;
  resource.subtitle = first_subtitle(item, variant, plan);
  auto& rendition = resource.rendition;
  rendition.start_ms = media::is_transcoded(rendition.format) ? variant.number : 0;
  resource.variant.number = rendition.start_ms;
  resource.duration_ms = item.duration_ms - std::min(item.duration_ms, rendition.start_ms);
  resource.is_streamed = item.kind != home::ItemKind::image;
  resource.mime = media::mime_of(item, rendition);
  resource.extension = media::extension_of(item, rendition);
  resource.features = features_of(resource, profile_name(item, resource, profile));
  // The type and the extension may come from somebody else's home.
  std::erase_if(resource.extension, [](char c) { return !is_alphanumeric(c); });
  if (const auto renamed = profile.mime_names.find(resource.mime);
      renamed != profile.mime_names.end()) {
    resource.mime = renamed->second;
  } else if (!is_mime_type(resource.mime)) {
    resource.mime = "application/octet-stream";
  }
  return resource;
}

std::optional<Variant> preferred_subtitle(const home::Item& item, const Resource& film) {
  return film.subtitle && *film.subtitle < item.details.subtitles.size()
             ? std::optional(Variant{Form::subtitle, *film.subtitle, film.rendition.start_ms})
             : std::nullopt;
}

bool is_mime_type(std::string_view text) {
  return std::count(text.begin(), text.end(), '/') == 1 &&
         std::all_of(text.begin(), text.end(), [](char c) {
           return is_alphanumeric(c) ||
                  std::string_view("/.+-_;= ").find(c) != std::string_view::npos;
         });
}

std::string source_protocols() {
  constexpr std::pair<std::string_view, std::string_view> with_profiles[] = {
      {"image/jpeg", "JPEG_TN JPEG_SM JPEG_MED JPEG_LRG"},
      {"image/png", "PNG_LRG"},
      {"image/gif", "GIF_LRG"},
      {"audio/mpeg", "MP3 MP3X"},
      {"audio/mp4", "AAC_ISO_320 AAC_ISO"},
      {"audio/aac", "AAC_ADTS_320 AAC_ADTS"},
      {"audio/x-ms-wma", "WMABASE WMAFULL"},
      {"audio/L16;rate=44100;channels=2", "LPCM"},
      {"audio/L16;rate=48000;channels=2", "LPCM"},
      {"video/mpeg", "MPEG_PS_PAL MPEG_PS_NTSC"},
      {"video/mp4", "AVC_MP4_HP_HD_AAC"}};
  std::string list;
  for (const auto& [mime, names] : with_profiles) {
    for (const auto name : split(names, ' ')) {
      list += fmt::format("http-get:*:{}:DLNA.ORG_PN={},", mime, name);
    }
  }
  for (const auto* mime : {"audio/flac", "audio/ogg", "audio/wav", "video/mp4", "video/mpeg",
                           "video/mp2t", "video/x-matroska", "video/x-msvideo"}) {
    list += fmt::format("http-get:*:{}:*,", mime);
  }
  return list + "http-get:*:*:*";
}

}  // namespace hearth::dlna
