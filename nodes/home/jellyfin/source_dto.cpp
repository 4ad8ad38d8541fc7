#include "nodes/home/jellyfin/source_dto.hpp"

#include "messages/base/language.hpp"
#include "nodes/home/api/rendition_query.hpp"
#include "nodes/home/media/chapter_rule.hpp"
#include "nodes/home/media/encoding.hpp"
#include "nodes/home/media/film_encoding.hpp"
#include "nodes/home/media/film_versions.hpp"
#include "nodes/home/media/track_choice.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <fmt/format.h>

namespace hearth::jellyfin {
namespace {

struct Track {
  TrackKind kind;
  std::uint32_t index;     ///< As in `media::PlaybackChoices`.
  std::uint32_t position;  ///< In the file.
};

constexpr std::uint32_t beside_the_file = UINT32_MAX;

/// Apps find a track in the original by counting, so the file's own order is kept. Tracks beside
/// the file come first, because Swiftfin subtracts their number from each index.
std::vector<Track> tracks_of(const home::Item& file) {
  const auto& details = file.details;
  std::vector<Track> tracks;
  if (file.kind == home::ItemKind::video) {
    tracks.push_back({TrackKind::picture, 0, 0});
  }
  const auto sounds =
      std::max<std::size_t>(details.sounds.size(), details.audio_codec.empty() ? 0 : 1);
  for (std::uint32_t at = 0; at < sounds; ++at) {
    const auto sound = media::sound_of(file, at);
    tracks.push_back({TrackKind::sound, at, sound.file != 0 ? beside_the_file : sound.stream});
  }
  for (std::uint32_t at = 0; at < details.subtitles.size() + details.picture_subtitles.size();
       ++at) {
    const auto& subtitle = subtitle_at(details, at);
    const bool is_track = !subtitle.is_external && !subtitle.is_in_picture;
    tracks.push_back({TrackKind::subtitle, at, is_track ? subtitle.stream : beside_the_file});
  }
  std::ranges::stable_sort(tracks, {}, [](const Track& track) {
    return std::pair(track.position != beside_the_file, track.position);
  });
  return tracks;
}

std::uint64_t bits_each_second(std::uint64_t kbps) {
  return std::min<std::uint64_t>(kbps * 1000, INT32_MAX);  // Apps read it into 32 bits.
}

void describe_picture(const home::Item& film, Json& json) {
  const auto& picture = film.details.picture;
  json["Type"] = "Video";
  json["Codec"] = film.details.video_codec;
  json["DisplayTitle"] =
      fmt::format("{}p {} {}", film.height, film.details.video_codec, range_name(picture));
  json["IsDefault"] = true;
  json["IsInterlaced"] = picture.is_interlaced;
  json["Width"] = film.width;
  json["Height"] = film.height;
  json["Profile"] = picture.profile;
  json["Level"] = film.details.video_level;
  json["BitDepth"] = film.details.bit_depth;
  json["BitRate"] = bits_each_second(media::picture_rates_of(film).mean_kbps);
  json["RealFrameRate"] = picture.frame_rate_mhz / 1000.0;
  json["AverageFrameRate"] = picture.frame_rate_mhz / 1000.0;
  json["VideoRange"] = range_name(picture) == "SDR" ? "SDR" : "HDR";
  json["VideoRangeType"] = range_name(picture);
}

template <class Named>
void describe_track(const Named& track, Json& json) {
  if (!track.language.empty()) {
    json["Language"] = language_code(track.language);
  }
  if (!track.title.empty()) {
    json["Title"] = track.title;
  }
  json["IsDefault"] = track.is_default;
}

void describe_sound(const home::SoundTrack& sound, Json& json) {
  constexpr std::array layouts{"", "mono", "stereo", "2.1", "4.0", "5.0", "5.1", "6.1", "7.1"};
  const auto* layout = sound.channels < layouts.size() ? layouts.at(sound.channels) : "";
  const auto* language = find_language(sound.language);
  Words name{language != nullptr ? std::string(language->name) : "", sound.title, sound.codec,
             layout};
  std::erase(name, "");
  describe_track(sound, json);
  json["Type"] = "Audio";
  json["Codec"] = sound.codec;
  json["DisplayTitle"] = fmt::format("{}", fmt::join(name, " - "));
  json["Channels"] = sound.channels;
  json["ChannelLayout"] = layout;
  json["SampleRate"] = sound.sample_rate_hz;
}

/// Swiftfin restarts the film for a name that its profile lacks. Kodi makes it a file's extension.
/// Other apps expect Jellyfin's own name, also Findroid, which lists "srt" for external files.
const char* name_of_srt(const DeviceProfile& profile) {
  return profile.embeds("srt") ? "srt" : "subrip";
}

/// Jellyfin calls SRT "subrip", and converts it for an app that does not list that name. Roku
/// relies on that: it lists "srt", but its own renderer takes only WebVTT.
const char* delivered_format(const DeviceProfile& profile) {
  if (profile.takes_subtitles("subrip", "external")) {
    return "subrip";
  }
  if (profile.takes_subtitles("vtt", "external")) {
    return "vtt";
  }
  return profile.embeds("subrip") ? name_of_srt(profile) : "srt";
}

/// `is_original` says whether the app gets the original.
void describe_subtitle(const home::Item& film, std::uint32_t index, const DeviceProfile& profile,
                       bool is_original, Json& json) {
  const auto& subtitle = subtitle_at(film.details, index);
  const bool is_text = index < film.details.subtitles.size();
  const auto codec = is_text ? name_of_srt(profile) : picture_subtitle_codec(film);
  describe_track(subtitle, json);
  json["Type"] = "Subtitle";
  json["Codec"] = codec;
  json["DisplayTitle"] = media::subtitle_name(subtitle);
  json["IsForced"] = subtitle.is_forced;
  json["IsHearingImpaired"] = subtitle.is_for_deaf;
  json["IsTextSubtitleStream"] = is_text;
  json["SupportsExternalStream"] = is_text;
  // Extracting a track reads the whole film, so an app that can read it there does so.
  if (is_original && !subtitle.is_external && !subtitle.is_in_picture && profile.embeds(codec)) {
    json["DeliveryMethod"] = "Embed";
  } else if (is_text) {
    json["DeliveryMethod"] = "External";
    const std::string format = delivered_format(profile);
    if (format != "srt") {  // Some apps choose their parser by the codec.
      json["Codec"] = format == "vtt" ? "webvtt" : format;
    }
    json["IsExternalUrl"] = false;
  } else {
    json["DeliveryMethod"] = "Encode";
  }
}

void add_tracks(const home::Item& file, const DeviceProfile& profile,
                const media::PlaybackPlan& plan, Json& source) {
  static const auto constants = input::json_or_null<Json>(R"({
    "IsInterlaced": false, "IsForced": false, "IsHearingImpaired": false, "IsOriginal": false,
    "IsTextSubtitleStream": false, "SupportsExternalStream": false, "VideoRange": "Unknown",
    "VideoRangeType": "Unknown", "AudioSpatialFormat": "None"})");
  auto streams = Json::array();
  source["DefaultSubtitleStreamIndex"] = -1;
  for (const auto& track : tracks_of(file)) {
    const auto number = streams.size();
    auto& json = streams.emplace_back(constants);
    json["Index"] = number;
    json["IsExternal"] = track.position == beside_the_file;
    if (track.kind == TrackKind::picture) {
      describe_picture(file, json);
    } else if (track.kind == TrackKind::sound) {
      describe_sound(media::sound_of(file, track.index), json);
      if (track.index == plan.sound.track.value_or(0)) {
        source["DefaultAudioStreamIndex"] = number;
      }
    } else {
      describe_subtitle(file, track.index, profile, plan.method == media::PlaybackMethod::original,
                        json);
      if (json["DeliveryMethod"] == "External") {
        json["DeliveryUrl"] = fmt::format("/Videos/{0}/{0}/Subtitles/{1}/0/Stream.{2}",
                                          text_of(source["Id"]), number, delivered_format(profile));
      }
      if (track.index == plan.subtitles.track) {
        source["DefaultSubtitleStreamIndex"] = number;
      }
    }
  }
  source["MediaStreams"] = std::move(streams);
}

}  // namespace

const home::Subtitle& subtitle_at(const home::ItemDetails& details, std::uint32_t index) {
  const auto texts = details.subtitles.size();
  return index < texts ? details.subtitles[index] : details.picture_subtitles.at(index - texts);
}

std::string language_code(const std::string& language) {
  const auto* known = find_language(language);
  return known != nullptr ? std::string(known->bibliographic) : language;
}

std::optional<std::uint32_t> track_at(const home::Item& file, TrackKind kind,
                                      std::optional<std::int64_t> stream_index) {
  const auto tracks = tracks_of(file);
  const auto at = static_cast<std::size_t>(stream_index.value_or(-1));
  return at < tracks.size() && tracks[at].kind == kind ? std::optional(tracks[at].index)
                                                       : std::nullopt;
}

std::vector<home::Item> versions_of(const home::Item& item, const ItemId& first) {
  std::vector versions{media::version_named(item, first)};
  for (const auto& each : item.versions) {
    if (each.id != versions.front().id) {
      versions.push_back(media::version_named(item, each.id));
    }
  }
  return versions;
}

Json source_dto(const App& app, const home::Item& file, const DeviceProfile& profile,
                const media::PlaybackPlan& plan) {
  static const auto constants = input::json_or_null<Json>(R"({
    "Protocol": "File", "Type": "Default", "IsRemote": false, "ReadAtNativeFramerate": false,
    "IgnoreDts": false, "IgnoreIndex": false, "GenPtsInput": false, "IsInfiniteStream": false,
    "UseMostCompatibleTranscodingProfile": false, "RequiresOpening": false,
    "RequiresClosing": false, "RequiresLooping": false, "SupportsProbing": true,
    "SupportsTranscoding": true, "TranscodingSubProtocol": "http", "RequiredHttpHeaders": {}})");
  const bool is_original = plan.method == media::PlaybackMethod::original;
  const auto& edition = file.details.film.edition;
  auto json = constants;
  json["Id"] = app.sealed(file.id);
  json["ETag"] = to_text(file.version);
  json["Name"] = edition.empty() ? file.title : edition;
  json["Path"] = file.context.file_name;  // Apps expect one. It tells nothing of the disk.
  json["Container"] = container_name(file);
  json["Size"] = file.size;
  json["Bitrate"] = bits_each_second(media::bitrate_kbps_of(file));
  json["RunTimeTicks"] = file.duration_ms * ticks_per_ms;
  json["HasSegments"] = std::ranges::any_of(media::chapter_skips(file), [](const auto& skip) {
    return skip.kind != media::SkipKind::none;
  });
  json["SupportsDirectPlay"] = is_original;
  json["SupportsDirectStream"] = is_original;
  if (file.kind == home::ItemKind::video) {
    json["VideoType"] = "VideoFile";
  }
  if (!is_original) {  // Swiftfin prefers this URL whenever there is one.
    const auto format = plan.rendition.format;
    json["TranscodingUrl"] = stream_url(app, file, plan.rendition);
    json["TranscodingSubProtocol"] = media::is_hls(format) ? "hls" : "http";
    json["TranscodingContainer"] = format == home::RenditionFormat::hls_fragment
                                       ? "mp4"
                                       : media::extension_of(file, plan.rendition);
  }
  add_tracks(file, profile, plan, json);
  return json;
}

std::string stream_url(const App& app, const home::Item& file, const home::Rendition& rendition) {
  const auto query = gateway::film_query(rendition);
  return media::is_hls(rendition.format)
             ? fmt::format("/Videos/{}/Rendition/index.m3u8?{}", app.sealed(file.id), query)
             : fmt::format("/Audio/{}/Rendition/stream?format={}&{}", app.sealed(file.id),
                           media::extension_of(file, rendition), query);
}

}  // namespace hearth::jellyfin
