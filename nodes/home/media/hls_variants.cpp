#include "nodes/home/media/hls_variants.hpp"

#include "messages/base/language.hpp"
#include "nodes/home/media/film_encoding.hpp"
#include "nodes/home/media/track_choice.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <fmt/format.h>
#include <set>
#include <tuple>

namespace hearth::media {

namespace {

/// The limits of the lower qualities, which give 1080p, 720p, 540p and 360p.
constexpr std::array<std::uint32_t, 4> ladder_kbps{8000, 3000, 1400, 600};

double frame_rate_of(const home::Item& film, const Encoding& encoding) {
  return (encoding.copies_video ? film.details.picture.frame_rate_mhz : encoding.frame_rate_mhz) /
         1000.0;
}

/// VP9 streams do not state their level. This is the lowest that holds the size and the rate.
unsigned vp9_level(const home::Item& film) {
  struct Level {
    unsigned number;
    double pixels;
    double pixels_each_second;
  };
  constexpr std::array levels{Level{21, 245'760, 9'216'000},     Level{30, 552'960, 20'736'000},
                              Level{31, 983'040, 36'864'000},    Level{40, 2'228'224, 83'558'400},
                              Level{41, 2'228'224, 160'432'128}, Level{50, 8'912'896, 311'951'360},
                              Level{51, 8'912'896, 588'251'136}};
  const auto pixels = static_cast<double>(film.width) * film.height;
  const auto rate = film.details.picture.frame_rate_mhz / 1000.0;
  const auto* found = std::ranges::find_if(levels, [&](const Level& level) {
    return pixels <= level.pixels && pixels * rate <= level.pixels_each_second;
  });
  return found != levels.end() ? found->number : 61;
}

/// As RFC 6381 names it.
std::string picture_codec_name(const home::Item& film, const Encoding& encoding) {
  if (!encoding.copies_video) {
    return fmt::format("avc1.6400{:02x}", encoded_level(encoding));
  }
  const auto& details = film.details;
  // The name may come from somebody else's home.
  if (const auto& name = details.picture.codec_string;
      !name.empty() &&
      std::ranges::all_of(name, [](unsigned char c) { return c == '.' || std::isalnum(c) != 0; })) {
    return name;
  }
  const auto& profile = details.picture.profile;
  const bool is_deep = details.bit_depth > 8;
  if (details.video_codec == "hevc") {
    return fmt::format("hvc1.{}.L{}.B0", is_deep ? "2.4" : "1.6", details.video_level);
  }
  if (details.video_codec == "av1") {
    return fmt::format("av01.0.{:02}M.{}", details.video_level, is_deep ? "10" : "08");
  }
  if (details.video_codec == "vp9") {
    return fmt::format("vp09.{}.{}.{:02}", is_deep ? "02" : "00", vp9_level(film),
                       std::max(details.bit_depth, 8U));
  }
  std::string_view kind = is_deep ? "6e00" : "6400";
  if (profile == "baseline" || profile == "main") {
    kind = profile == "main" ? "4d40" : "42e0";
  }
  return fmt::format("avc1.{}{:02x}", kind, details.video_level);
}

std::string sound_codec_name(const home::SoundTrack& sound, const Encoding& encoding) {
  constexpr unsigned aac_low_complexity = 2;
  if (encoding.copies_audio ? sound.codec == "ac3" : encoding.is_ac3) {
    return "ac-3";
  }
  if (encoding.copies_audio && sound.codec == "eac3") {
    return "ec-3";
  }
  const bool is_known = encoding.copies_audio && sound.aac_object_type != 0;
  return fmt::format("mp4a.40.{}", is_known ? sound.aac_object_type : aac_low_complexity);
}

BitRates sent_picture_rates(const home::Item& film, const Encoding& encoding) {
  if (!encoding.has_video) {
    return {};
  }
  if (encoding.copies_video) {
    return picture_rates_of(film);
  }
  // The encoder's buffer of half a second lets a segment of four exceed the limit.
  const std::uint64_t limit_kbps = encoding.video_max_kbps;
  return {std::min(converted_rates_of(film, encoding).mean_kbps, limit_kbps), limit_kbps * 11 / 10};
}

std::uint64_t sent_sound_kbps(const home::Item& film, const home::SoundTrack& sound,
                              const Encoding& encoding) {
  if (sound.codec.empty()) {
    return 0;
  }
  if (!encoding.copies_audio) {
    return encoding.audio_kbps;
  }
  // If nothing was measured, the rate of a copied picture includes the sound's.
  const bool is_included = encoding.copies_video && film.details.picture.own_mean_kbps == 0;
  return sound.bitrate_kbps != 0 || is_included ? sound.bitrate_kbps : 96 * sound.channels;
}

BitRates variant_rates(const home::Item& film, const home::Rendition& variant) {
  const auto encoding = encoding_of(film, variant);
  const auto picture = sent_picture_rates(film, encoding);
  const auto sound_kbps = sent_sound_kbps(film, sound_of(film, variant.sound), encoding);
  const auto frames = static_cast<std::uint64_t>(frame_rate_of(film, encoding));
  const auto sent = [&](std::uint64_t picture_kbps) {
    if (variant.format != home::RenditionFormat::hls_segment) {
      return picture_kbps + sound_kbps + frames / 10 + 4;  // MP4 lists each sample.
    }
    // MPEG-TS has 4 bytes in each 188, pads each frame to whole packets, and repeats its tables.
    return picture_kbps * 188 / 184 + sound_kbps * 107 / 100 + frames + 40;
  };
  const auto peak_kbps = sent(picture.peak_kbps);
  const auto limited_kbps =
      encoding.copies_video || variant.bitrate_max_kbps == 0 || !encoding.has_video
          ? peak_kbps
          : std::min<std::uint64_t>(peak_kbps, variant.bitrate_max_kbps);
  return {std::min(sent(picture.mean_kbps), limited_kbps), limited_kbps};
}

/// Names must differ within a group, and so must the tracks that a player may select by itself.
std::string subtitle_renditions(const home::Item& film, std::optional<std::uint32_t> shown,
                                const RenditionUrl& url_of) {
  const auto& tracks = film.details.subtitles;
  const auto kind_of = [&tracks](std::uint32_t index) {
    const auto& track = tracks[index];
    return std::tuple(language_tag(track.language), track.is_forced, track.is_for_deaf);
  };
  std::set<decltype(kind_of(0))> selectable;
  if (shown && *shown < tracks.size()) {
    selectable.insert(kind_of(*shown));
  }
  std::set<std::string> names;
  std::string text;
  for (std::uint32_t index = 0; index < tracks.size(); ++index) {
    const auto& track = tracks[index];
    auto name = subtitle_name(track);
    std::erase_if(name, [](char c) { return c == '"' || c == '\n' || c == '\r'; });
    while (!names.insert(name).second) {
      name += fmt::format(" {}", index + 1);
    }
    const auto tag = language_tag(track.language);
    const bool is_automatic = selectable.insert(kind_of(index)).second || shown == index;
    text += fmt::format(
        "#EXT-X-MEDIA:TYPE=SUBTITLES,GROUP-ID=\"subtitles\",NAME=\"{}\",LANGUAGE=\"{}\","
        "DEFAULT={},AUTOSELECT={},FORCED={},{}URI=\"{}\"\n",
        name, tag.empty() ? "und" : tag, shown == index && !track.is_forced ? "YES" : "NO",
        is_automatic ? "YES" : "NO", track.is_forced && is_automatic ? "YES" : "NO",
        track.is_for_deaf ? "CHARACTERISTICS=\"public.accessibility.transcribes-spoken-dialog,"
                            "public.accessibility.describes-music-and-sound\","
                          : "",
        url_of({.format = home::RenditionFormat::webvtt, .subtitle = index}));
  }
  return text;
}

}  // namespace

std::string variant_attributes(const home::Item& film, const home::Rendition& variant) {
  const auto encoding = encoding_of(film, variant);
  const auto rates = variant_rates(film, variant);
  const auto sound = sound_of(film, variant.sound);
  auto text = fmt::format("BANDWIDTH={}000,AVERAGE-BANDWIDTH={}000,CODECS=", rates.peak_kbps,
                          rates.mean_kbps);
  if (!encoding.has_video) {
    return text + fmt::format("\"{}\"", sound_codec_name(sound, encoding));
  }
  text += fmt::format("\"{}{}\"", picture_codec_name(film, encoding),
                      sound.codec.empty() ? "" : "," + sound_codec_name(sound, encoding));
  if (encoding.copies_video || encoding.width != 0) {
    text += fmt::format(",RESOLUTION={}x{}", encoding.copies_video ? film.width : encoding.width,
                        encoding.copies_video ? film.height : encoding.height);
  }
  if (const auto rate = frame_rate_of(film, encoding); rate > 0) {
    text += fmt::format(",FRAME-RATE={:.3f}", std::min<double>(rate, converted_frame_rate_max));
  }
  constexpr std::array ranges{"SDR", "PQ", "HLG"};
  const auto transfer = encoding.copies_video ? film.details.picture.transfer : home::Transfer::sdr;
  return text + ",VIDEO-RANGE=" + ranges.at(static_cast<std::size_t>(transfer));
}

std::string hls_variants(const home::Item& film, const home::Rendition& best,
                         const SubtitleListing& subtitles, const RenditionUrl& url_of) {
  const auto group = subtitles.is_wanted ? subtitle_renditions(film, subtitles.shown, url_of) : "";
  auto text = "#EXTM3U\n#EXT-X-VERSION:3\n" + group;
  const auto list = [&](const home::Rendition& variant) {
    text += fmt::format("#EXT-X-STREAM-INF:{},CLOSED-CAPTIONS=NONE{}\n{}\n",
                        variant_attributes(film, variant),
                        group.empty() ? "" : ",SUBTITLES=\"subtitles\"", url_of(variant));
  };
  list(best);
  auto lower = best;
  lower.format = home::RenditionFormat::hls_segment;
  lower.copies_video = false;
  lower.copies_audio = false;
  lower.surround = home::Surround::stereo;
  if (encoding_of(film, best).copies_video) {
    // Apple's player would take a converted variant even on a fast line. But a receiver without HDR
    // refuses the copy, and cannot be sent to the media playlist if it needs subtitles.
    if (subtitles.is_wanted && film.details.picture.transfer != home::Transfer::sdr) {
      lower.bitrate_max_kbps = capped(ladder_kbps.front(), best.bitrate_max_kbps);
      list(lower);
    }
    return text;
  }
  auto above_kbps = variant_rates(film, best).mean_kbps;
  for (const auto limit_kbps : ladder_kbps) {
    lower.bitrate_max_kbps = limit_kbps;
    // A quality is worth its conversion only if it saves a third of the one above.
    if (const auto rates = variant_rates(film, lower); rates.mean_kbps * 3 <= above_kbps * 2) {
      list(lower);
      above_kbps = rates.mean_kbps;
    }
  }
  return text;
}

}  // namespace hearth::media
