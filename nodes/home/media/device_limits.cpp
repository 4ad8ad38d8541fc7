#include "nodes/home/media/device_limits.hpp"

#include "nodes/home/media/film_encoding.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <utility>

namespace hearth::media {

namespace {

bool list_accepts(const std::vector<std::string>& list, std::string_view value) {
  return list.empty() || value.empty() || std::ranges::find(list, value) != list.end();
}

std::string codec_title(std::string_view codec) {
  using Title = std::pair<std::string_view, std::string_view>;
  static constexpr auto titles = std::to_array<Title>({{"h264", "H.264"},
                                                       {"ac3", "AC-3"},
                                                       {"eac3", "E-AC-3"},
                                                       {"truehd", "TrueHD"},
                                                       {"mpeg2video", "MPEG-2"},
                                                       {"mpeg4", "MPEG-4"},
                                                       {"opus", "Opus"},
                                                       {"vorbis", "Vorbis"}});
  if (const auto* found = std::ranges::find(titles, codec, &Title::first); found != titles.end()) {
    return std::string(found->second);
  }
  std::string title(codec.starts_with("pcm_") ? "pcm" : codec);
  std::ranges::transform(title, title.begin(), [](char c) {
    return c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
  });
  return title;
}

}  // namespace

bool accepts(const DeviceAbilities& device, const Offer& offer) {
  const auto matches = [&offer](const PlayableFormat& playable) {
    return playable.kind == offer.kind && list_accepts(playable.mimes, offer.mime) &&
           list_accepts(playable.containers, offer.container) &&
           list_accepts(playable.video_codecs, offer.video_codec) &&
           list_accepts(playable.audio_codecs, offer.audio_codec);
  };
  return std::ranges::count(device.formats, offer.kind, &PlayableFormat::kind) == 0 ||
         std::ranges::any_of(device.formats, matches);
}

CodecLimits limits_of(const DeviceAbilities& device, std::string_view codec, home::ItemKind kind) {
  const auto own = std::ranges::find(device.codecs, codec, &CodecLimits::codec);
  auto limits = own != device.codecs.end() ? *own : CodecLimits{};
  const auto fill = [](std::uint32_t& limit, std::uint32_t general) {
    limit = limit != 0 ? limit : general;
  };
  fill(limits.level_max, codec == "h264" ? device.h264_level_max : 0);
  fill(limits.bit_depth_max,
       kind == home::ItemKind::video ? device.video_bit_depth_max : device.audio_bit_depth_max);
  fill(limits.width_max, device.width_max);
  fill(limits.height_max, device.height_max);
  fill(limits.frame_rate_max, device.frame_rate_max);
  fill(limits.channels_max, device.channels_max);
  fill(limits.sample_rate_max_hz, device.sample_rate_max_hz);
  return limits;
}

std::string picture_fault(const home::Item& film, const DeviceAbilities& device) {
  const auto& details = film.details;
  const auto limits = limits_of(device, details.video_codec, home::ItemKind::video);
  const auto beyond = [&details](std::string_view what) {
    return fmt::format("The player does not decode {} {}.", codec_title(details.video_codec), what);
  };
  if (details.picture.transfer != home::Transfer::sdr && !device.shows_hdr) {
    return "The player does not show HDR, so its colours are tone-mapped.";
  }
  if (!is_within(details.bit_depth, limits.bit_depth_max)) {
    return beyond(fmt::format("with {} bits", details.bit_depth));
  }
  if (const auto verdict = device.picture_verdicts.find(film.id);
      verdict != device.picture_verdicts.end() && !verdict->second) {
    return beyond("as this film has it");
  }
  if (!list_accepts(limits.profiles, details.picture.profile)) {
    return beyond(fmt::format("in the profile \"{}\"", details.picture.profile));
  }
  if (!is_within(film.width, limits.width_max) || !is_within(film.height, limits.height_max)) {
    return beyond(fmt::format("at {} × {} pixels", film.width, film.height));
  }
  if (!is_within_frame_rate(film, limits.frame_rate_max)) {
    return beyond(fmt::format("above {} frames a second", limits.frame_rate_max));
  }
  if (!is_within(details.video_level, limits.level_max)) {
    return beyond("at this film's level");
  }
  return details.picture.is_interlaced && !device.deinterlaces
             ? "The player does not deinterlace the picture."
             : "";
}

std::string sound_fault(const home::SoundTrack& sound, std::uint32_t bit_depth,
                        const DeviceAbilities& device) {
  const auto limits = limits_of(device, sound.codec, home::ItemKind::audio);
  const auto beyond = [&sound](std::string_view how, std::uint32_t value, std::string_view unit) {
    return fmt::format("The player does not decode {} {} {} {}.", codec_title(sound.codec), how,
                       value, unit);
  };
  if (!is_within(sound.channels, limits.channels_max)) {
    return beyond("with", sound.channels, "channels");
  }
  if (!is_within(sound.sample_rate_hz, limits.sample_rate_max_hz)) {
    return beyond("at", sound.sample_rate_hz, "Hz");
  }
  return is_within(bit_depth, limits.bit_depth_max) ? "" : beyond("with", bit_depth, "bits");
}

std::string codec_fault(std::string_view codec) {
  return fmt::format("The player does not decode {}.", codec_title(codec));
}

}  // namespace hearth::media
