#include "nodes/home/media/film_plan.hpp"

#include "actors/access/hidden_place.hpp"
#include "nodes/home/media/device_limits.hpp"
#include "nodes/home/media/film_encoding.hpp"
#include "nodes/home/media/hls_playlist.hpp"
#include "nodes/home/media/track_choice.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace hearth::media {

namespace {

/// A frame that lasts longer is a still picture. The limit exceeds 17 frames of a cinema film,
/// because up to 16 B-frames are missing where the prober stops reading.
constexpr std::uint32_t copied_frame_ms_max = 750;

/// FilmPlanner first tries the original file, and otherwise plans a stream, track by track.
class FilmPlanner {
 public:
  FilmPlanner(const home::Item& film, const DeviceAbilities& device, PlaybackChoices choices)
      : film_(film), details_(film.details), device_(device), choices_(choices) {
    if (choices_.sound >= details_.sounds.size()) {
      choices_.sound.reset();
    }
    if (choices_.subtitle >= details_.subtitles.size() + details_.picture_subtitles.size()) {
      choices_.subtitle.reset();
    }
  }

  [[nodiscard]] PlaybackPlan plan() const {
    auto original = plan_original();
    const bool fails_at_seeks = device_.needs_closed_gops && details_.video_codec == "h264" &&
                                !details_.picture.has_closed_gops;
    if (original && !fails_at_seeks) {
      return std::move(*original);
    }
    // A failed seek is no reason to convert the whole picture.
    auto stream = plan_stream();
    return original && !stream.rendition.copies_video ? std::move(*original) : std::move(stream);
  }

 private:
  [[nodiscard]] bool file_plays(const home::SoundTrack& sound) const {
    return accepts(device_, {film_.kind, film_.mime, details_.container, details_.video_codec,
                             sound.codec}) &&
           sound_fault(sound, 0, device_).empty();
  }

  [[nodiscard]] bool stream_accepts(std::string_view video, std::string_view audio) const {
    return is_hls(device_.film_target)
               ? accepts(device_, {film_.kind, hls_playlist_mime, "hls", video, audio})
               : accepts(device_, {film_.kind, "video/mp2t", "mpegts", video, audio});
  }

  /// AAC is what a conversion would give, so copying it needs no entry in `formats`.
  [[nodiscard]] std::string stream_fault(const home::SoundTrack& sound) const {
    return sound.codec == "aac" || stream_accepts({}, sound.codec) ? sound_fault(sound, 0, device_)
                                                                   : codec_fault(sound.codec);
  }

  /// What rules the picture out in any container.
  [[nodiscard]] std::string fault_of_picture() const {
    if (choices_.handling_min == Handling::convert) {
      return std::string(reason_of_failure);
    }
    if (!is_within(bitrate_kbps_of(film_), choices_.bitrate_max_kbps) ||
        !is_within(std::min(film_.width, film_.height), choices_.height_max)) {
      return std::string(reason_of_quality);
    }
    return picture_fault(film_, device_);
  }

  [[nodiscard]] std::optional<std::uint32_t> subtitle_for(const home::SoundTrack& sound) const {
    if (choices_.subtitle) {
      return choices_.subtitle;
    }
    return choices_.wants_forced_only ? preferred_subtitle_track(film_, "", sound.language)
                                      : usual_subtitle_track(film_, sound.language);
  }

  [[nodiscard]] bool is_picture(std::optional<std::uint32_t> subtitle) const {
    return subtitle >= details_.subtitles.size();
  }

  /// Precondition: it `is_picture`.
  [[nodiscard]] bool is_vobsub(std::optional<std::uint32_t> subtitle) const {
    return details_.picture_subtitles.at(subtitle.value_or(0) - details_.subtitles.size()).file !=
           0;
  }

  [[nodiscard]] StreamPlan plan_subtitles(std::optional<std::uint32_t> track, bool burns) const {
    if (!track) {
      return {};
    }
    if (!is_picture(track)) {
      return {Handling::convert, "They are sent as text beside the film.", track};
    }
    return burns ? StreamPlan{Handling::convert, "They are pictures, and are drawn into the film.",
                              track}
                 : StreamPlan{Handling::keep, "The player reads them from the file.", track};
  }

  /// `begun` is the track with which the device begins the original.
  [[nodiscard]] bool begins_with_right_sound(std::uint32_t begun) const {
    if (choices_.sound) {
      return *choices_.sound == begun;
    }
    const auto plays = [this](const home::SoundTrack& sound) { return file_plays(sound); };
    return device_.chooses_tracks || preferred_sound(film_, plays).value_or(0) == begun;
  }

  [[nodiscard]] std::optional<PlaybackPlan> plan_original() const {
    const auto& sounds = details_.sounds;
    const auto usual = std::ranges::max_element(sounds, {}, &home::SoundTrack::is_default);
    const auto begun =
        device_.chooses_tracks ? static_cast<std::uint32_t>(usual - sounds.begin()) : 0;
    const auto sound = sound_of(film_, begun);
    const auto subtitle = subtitle_for(sound);
    const auto tags = limits_of(device_, details_.video_codec, film_.kind).tags;
    const auto& tag = details_.picture.tag;
    // The file has neither the later parts nor the sound that lies beside it.
    const auto wanted = preferred_sound(film_, [this](auto& each) { return file_plays(each); });
    if (home::is_withheld(film_) || !film_.parts.empty() || sound.file != 0 ||
        (!choices_.sound && sound_of(film_, wanted).file != 0)) {
      return std::nullopt;
    }
    // Many TVs ignore the default flag, so the first track has to play too.
    if (choices_.handling_min > Handling::keep || !fault_of_picture().empty() ||
        !file_plays(sound) || !file_plays(sound_of(film_, 0)) || !begins_with_right_sound(begun) ||
        (!tags.empty() && !tag.empty() && std::ranges::count(tags, tag) == 0) ||
        (is_picture(subtitle) &&
         (choices_.subtitle || !device_.chooses_tracks || is_vobsub(subtitle)))) {
      return std::nullopt;
    }
    PlaybackPlan plan{.picture = {Handling::keep, std::string(reason_to_keep)},
                      .subtitles = plan_subtitles(subtitle, false)};
    if (!sound.codec.empty()) {
      plan.sound = {Handling::keep, std::string(reason_to_keep),
                    sounds.empty() ? std::nullopt : std::optional(begun)};
    }
    return plan;
  }

  /// Ordinary H.264 is what a conversion would give, so copying it needs no entry in `formats`.
  [[nodiscard]] std::string fault_of_copy(const home::Rendition& rendition) const {
    const auto& codec = details_.video_codec;
    if (codec != "h264" && !stream_accepts(codec, {})) {
      return codec_fault(codec);
    }
    if (auto fault = fault_of_picture(); !fault.empty()) {
      return fault;
    }
    const auto limits = limits_of(device_, codec, film_.kind);
    const bool is_unusual = details_.bit_depth > 8 || details_.picture.profile.starts_with("high ");
    if (codec == "h264" && is_unusual && limits.profiles.empty() &&
        !device_.picture_verdicts.contains(film_.id)) {
      return "Few players decode this profile of H.264.";
    }
    // Browsers skip a copy's still picture or stall at it, in MPEG-TS and in fragmented MP4.
    const auto obstacle = obstacle_to_copy(film_, rendition);
    if (obstacle.empty() && is_hls(rendition.format) &&
        details_.picture.key_frame_search_ms > copied_frame_ms_max) {
      return "It has still pictures, whose frames must be repeated.";
    }
    return std::string(obstacle);
  }

  void limit_picture(home::Rendition& rendition) const {
    const auto limits = limits_of(device_, "h264", film_.kind);
    const bool is_upright = film_.height > film_.width;
    const auto lower = [](std::uint32_t one, std::uint32_t other) {
      return one == 0 ? other : capped(one, other);
    };
    rendition.width_max = lower(limits.width_max, is_upright ? choices_.height_max : 0);
    rendition.height_max = lower(limits.height_max, is_upright ? 0 : choices_.height_max);
    rendition.frame_rate_max = limits.frame_rate_max;
    // Below level 4.2, H.264 has more than 30 frames a second only up to 720p.
    const auto encoding = encoding_of(film_, rendition);
    if (!is_within(42, limits.level_max) && encoding.width * encoding.height > 1280 * 720) {
      rendition.frame_rate_max = capped(30, limits.frame_rate_max);
    }
  }

  void limit_sound(const home::SoundTrack& sound, home::Rendition& rendition) const {
    const auto aac = limits_of(device_, "aac", home::ItemKind::audio);
    const auto ac3 = limits_of(device_, "ac3", home::ItemKind::audio);
    if (stream_accepts({}, "ac3") && is_within(6, ac3.channels_max)) {
      rendition.surround = home::Surround::ac3;
    } else if (aac.channels_max >= 6) {
      rendition.surround = home::Surround::aac;
    }
    if (!rendition.copies_audio) {
      const bool is_ac3 = rendition.surround == home::Surround::ac3 && sound.channels > 2;
      rendition.channels = (is_ac3 ? ac3 : aac).channels_max;
      rendition.sample_rate_hz = (is_ac3 ? ac3 : aac).sample_rate_max_hz;
    }
  }

  [[nodiscard]] StreamPlan plan_sound(home::Rendition& rendition) const {
    const auto sound = sound_of(film_, rendition.sound);
    auto fault = choices_.handling_min == Handling::convert ? std::string(reason_of_failure)
                                                            : stream_fault(sound);
    rendition.copies_audio = fault.empty();
    if (fault.empty() && !encoding_of(film_, rendition).copies_audio) {
      rendition.copies_audio = false;
      fault = choices_.bitrate_max_kbps != 0 && !rendition.copies_video
                  ? reason_of_quality
                  : "The stream cannot carry a copy of it.";
    }
    if (choices_.handling_min != Handling::convert) {
      limit_sound(sound, rendition);
    }
    if (sound.codec.empty()) {
      return {};
    }
    return fault.empty()
               ? StreamPlan{Handling::remux, std::string(reason_to_remux), rendition.sound}
               : StreamPlan{Handling::convert, std::move(fault), rendition.sound};
  }

  /// HLS players can be relied on only for H.264 and AAC in MPEG-TS.
  [[nodiscard]] bool needs_fragments(const home::Rendition& rendition) const {
    return (rendition.copies_video && details_.video_codec != "h264") ||
           (rendition.copies_audio ? sound_of(film_, rendition.sound).codec != "aac"
                                   : encoding_of(film_, rendition).is_ac3);
  }

  [[nodiscard]] PlaybackPlan plan_stream() const {
    PlaybackPlan plan;
    auto& rendition = plan.rendition;
    const bool is_segmented = is_hls(device_.film_target);
    rendition.format = is_segmented ? home::RenditionFormat::hls_fragment : device_.film_target;
    rendition.bitrate_max_kbps = choices_.bitrate_max_kbps;
    const auto plays = [this](const home::SoundTrack& each) { return stream_fault(each).empty(); };
    rendition.sound = choices_.sound ? choices_.sound : preferred_sound(film_, plays);
    rendition.has_other_languages = !is_segmented && device_.chooses_tracks && !choices_.sound &&
                                    choices_.bitrate_max_kbps == 0 && details_.sounds.size() > 1;

    const auto subtitle = subtitle_for(sound_of(film_, rendition.sound));
    plan.subtitles = plan_subtitles(subtitle, true);
    if (subtitle && is_picture(subtitle)) {
      rendition.burnt_subtitle = *subtitle - static_cast<std::uint32_t>(details_.subtitles.size());
    }

    auto fault = fault_of_copy(rendition);
    rendition.copies_video = fault.empty();
    rendition.starts_at_key_frame = is_segmented && rendition.copies_video;
    if (rendition.copies_video) {
      plan.method = PlaybackMethod::remux;
      plan.picture = {Handling::remux, std::string(reason_to_remux)};
    } else {
      limit_picture(rendition);
      plan.method = PlaybackMethod::transcode;
      plan.picture = {Handling::convert, std::move(fault)};
    }
    plan.sound = plan_sound(rendition);
    if (is_segmented && !needs_fragments(rendition)) {
      rendition.format = home::RenditionFormat::hls_segment;
    }
    return plan;
  }

  const home::Item& film_;
  const home::ItemDetails& details_;
  const DeviceAbilities& device_;
  PlaybackChoices choices_;
};

}  // namespace

std::string_view colour_warning(const home::Item& film, const DeviceAbilities& device,
                                const PlaybackPlan& plan) {
  const auto& picture = film.details.picture;
  // A player says that it has Dolby Vision by naming its sample entry, such as "dvh1".
  const bool is_decoded =
      plan.method == PlaybackMethod::original && picture.tag.starts_with('d') &&
      std::ranges::count(limits_of(device, film.details.video_codec, film.kind).tags,
                         picture.tag) != 0;
  return picture.needs_dolby_vision && !is_decoded
             ? "The colours will be wrong unless a player with Dolby Vision gets the original file."
             : "";
}

std::string_view colour_warning_in_title(const home::Item& film) {
  return film.details.picture.needs_dolby_vision ? " (wrong colours without Dolby Vision)" : "";
}

PlaybackPlan plan_film(const home::Item& film, const DeviceAbilities& device,
                       const PlaybackChoices& choices) {
  auto plan = FilmPlanner(film, device, choices).plan();
  if (const auto warning = colour_warning(film, device, plan); !warning.empty()) {
    plan.picture.reason.append(" ").append(warning);
  }
  return plan;
}

}  // namespace hearth::media
