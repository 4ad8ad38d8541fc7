#include "nodes/home/jellyfin/device_profile.hpp"

#include "messages/base/text.hpp"
#include "nodes/home/media/encoding.hpp"
#include "nodes/home/media/film_encoding.hpp"
#include "nodes/home/media/film_versions.hpp"
#include "nodes/home/media/track_choice.hpp"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <set>

namespace hearth::jellyfin {
namespace {

using Condition = DeviceProfile::Condition;
using Entry = DeviceProfile::Entry;
/// What is known of a picture, by the names of the properties in conditions.
using Facts = std::map<std::string, std::string>;

/// ProfileReader reads members, and notes the last one that was malformed.
class ProfileReader {
 public:
  std::vector<Entry> entries(const Json& profile, const char* name) {
    std::vector<Entry> found;
    for (const auto& each : list(profile, name)) {
      found.push_back({text(each, "Type"), words(each, "Container"), words(each, "VideoCodec"),
                       words(each, "AudioCodec"),
                       words(each, member_of(each, "Format").is_null() ? "Codec" : "Format"),
                       text(each, "Protocol") + text(each, "Method"),
                       conditions(each, "Conditions"), conditions(each, "ApplyConditions")});
      if (const auto channels = words(each, "MaxAudioChannels"); !channels.empty()) {
        found.back().conditions.push_back({"audiochannels", "lessthanequal", channels});
      }
    }
    return found;
  }

  std::string text(const Json& object, const char* name) {
    const auto& value = member_of(object, name);
    require(!value.is_structured(), name, "a text or a number");
    return ascii_lower(text_of(value));
  }

  bool require(bool is_so, const char* name, std::string_view what) {
    if (!is_so) {
      error = Error{ErrorCode::value_invalid, fmt::format("{} must be {}", name, what)};
    }
    return is_so;
  }

  std::optional<Error> error;

 private:
  const Json& list(const Json& object, const char* name) {
    static const Json none;
    const auto& value = member_of(object, name);
    const bool is_list =
        value.is_array() && value.size() <= profile_entries_max &&
        std::all_of(value.begin(), value.end(), [](const Json& each) { return each.is_object(); });
    return require(is_list || value.is_null(), name, "a list of at most 256 objects") ? value
                                                                                      : none;
  }

  Words words(const Json& object, const char* name) {
    auto found = words_of(text(object, name));
    require(found.size() <= profile_entries_max, name, "a list of at most 256 names");
    return found;
  }

  std::vector<Condition> conditions(const Json& entry, const char* name) {
    std::vector<Condition> found;
    for (const auto& each : list(entry, name)) {
      found.push_back({text(each, "Property"), text(each, "Condition"), words(each, "Value")});
    }
    return found;
  }
};

std::uint32_t limit_from(double value) {
  return static_cast<std::uint32_t>(std::clamp<double>(std::ceil(value), 0, INT32_MAX));
}

void lower_to(std::uint32_t& limit, std::uint32_t other) {
  limit = limit == 0 ? other : media::capped(limit, other);
}

/// A minus before the first name turns the list into one of exceptions.
bool takes_container(const Words& names, const home::Item& item) {
  const Words own{container_name(item), item.details.container, item.extension};
  const bool is_named = std::ranges::any_of(names, [&own](std::string_view name) {
    return has_word(own, name.substr(name.starts_with('-') ? 1 : 0));
  });
  return names.empty() || is_named != names.front().starts_with('-');
}

Facts facts_of(const home::Item& film) {
  const auto& picture = film.details.picture;
  Facts facts{{"width", std::to_string(film.width)},
              {"height", std::to_string(film.height)},
              {"videobitdepth", std::to_string(film.details.bit_depth)},
              {"videolevel", std::to_string(film.details.video_level)},
              {"videoframerate", std::to_string(picture.frame_rate_mhz / 1000)},
              {"videobitrate", std::to_string(media::picture_rates_of(film).mean_kbps * 1000)},
              {"videoprofile", picture.profile},
              {"videorangetype", ascii_lower(range_name(picture))},
              {"isinterlaced", picture.is_interlaced ? "true" : "false"},
              {"isanamorphic", picture.pixel_width != picture.pixel_height ? "true" : "false"}};
  std::erase_if(facts, [](const auto& fact) { return fact.second.empty() || fact.second == "0"; });
  return facts;
}

/// Returns nothing if the home cannot tell.
std::optional<bool> holds(const Condition& condition, const Facts& facts) {
  const auto fact = facts.find(condition.property);
  if (fact == facts.end() || condition.values.empty()) {
    return std::nullopt;
  }
  const auto own = number_of(fact->second);
  const auto bound = number_of(condition.values.front());
  if (own.has_value() != bound.has_value()) {
    return std::nullopt;  // Roku names the levels of MPEG-2 in words.
  }
  if (condition.comparison == "lessthanequal") {
    return own <= bound;
  }
  if (condition.comparison == "greaterthanequal") {
    return own >= bound;
  }
  const bool is_listed = has_word(condition.values, fact->second);
  if (condition.comparison == "notequals") {
    return !is_listed;
  }
  // Roku lists only Main and High, whose decoders take the Baseline that encoders produce.
  return is_listed || (fact->second.ends_with("baseline") && has_word(condition.values, "main"));
}

/// The conditions that the app's decoder of `codec` sets for `item`.
std::vector<Condition> conditions_for(const DeviceProfile& profile, const home::Item& item,
                                      std::string_view type, const std::string& codec) {
  std::vector<Condition> all;
  const auto is_met = [facts = facts_of(item)](const Condition& each) {
    return holds(each, facts) == true;
  };
  for (const auto& decoder : profile.decoders) {
    if (decoder.type == type && (decoder.codecs.empty() || has_word(decoder.codecs, codec)) &&
        takes_container(decoder.containers, item) &&
        std::ranges::all_of(decoder.applies_if, std::cref(is_met))) {
      all.insert(all.end(), decoder.conditions.begin(), decoder.conditions.end());
    }
  }
  return all;
}

/// The lowest upper bound of a property, but no less than `least`. Zero: there is none.
std::uint32_t bound_of(const std::vector<Condition>& conditions, std::string_view property,
                       std::uint32_t least = 1) {
  std::uint32_t limit = 0;
  for (const auto& each : conditions) {
    if (each.property == property && each.comparison == "lessthanequal" && !each.values.empty()) {
      lower_to(limit, limit_from(number_of(each.values.front()).value_or(0)));
    }
  }
  return limit == 0 ? 0 : std::max(limit, least);
}

media::CodecLimits& limits_for(media::DeviceAbilities& device, const std::string& codec) {
  const auto found = std::ranges::find(device.codecs, codec, &media::CodecLimits::codec);
  return found != device.codecs.end() ? *found
                                      : device.codecs.emplace_back(media::CodecLimits{codec});
}

/// Conditions can say more than `CodecLimits`, such as "not HLG if it is wider than 1,920". So they
/// are evaluated here, and the planner gets the verdict.
void judge_picture(const DeviceProfile& profile, const home::Item& film,
                   media::DeviceAbilities& device) {
  const auto conditions = conditions_for(profile, film, "video", film.details.video_codec);
  auto& own = limits_for(device, film.details.video_codec);
  const auto facts = facts_of(film);
  auto& is_decoded = device.picture_verdicts[film.id] = true;
  for (const auto& each : conditions) {
    if (holds(each, facts) == false) {
      is_decoded = false;
    } else if (each.property == "videocodectag" && each.comparison != "notequals") {
      own.tags = each.values;
    }
  }
  const auto for_conversion = conditions_for(profile, film, "video", "h264");
  auto& h264 = limits_for(device, "h264");
  h264.width_max = bound_of(for_conversion, "width", 16);
  h264.height_max = bound_of(for_conversion, "height", 16);
  h264.frame_rate_max = bound_of(for_conversion, "videoframerate");
  h264.level_max = bound_of(for_conversion, "videolevel");
}

void limit_sounds(const DeviceProfile& profile, const home::Item& item,
                  media::DeviceAbilities& device) {
  std::set<std::string> codecs{item.details.audio_codec, "aac", "ac3", "mp3"};
  for (const auto& sound : item.details.sounds) {
    codecs.insert(sound.codec);
  }
  for (const auto& codec : codecs) {
    const auto conditions = conditions_for(
        profile, item, item.kind == home::ItemKind::video ? "videoaudio" : "audio", codec);
    auto& own = limits_for(device, codec);
    own.channels_max = bound_of(conditions, "audiochannels");
    lower_to(own.channels_max, profile.channels_max);
    own.sample_rate_max_hz = bound_of(conditions, "audiosamplerate", 8000);
    own.bit_depth_max = bound_of(conditions, "audiobitdepth");
  }
}

/// Hearth's MPEG-TS segments carry only H.264 and AAC, and all else needs fragmented MP4. An app
/// that prefers MPEG-TS gets MP4 only to save the picture from an encoder, and not for the sound.
void add_streams(const DeviceProfile& profile, media::DeviceAbilities& device) {
  device.formats.push_back({home::ItemKind::video, {}, {"hls"}, {"h264"}, {"aac"}});
  bool is_preferred = true;
  for (const auto& stream : profile.streams) {
    if (stream.type != "video" || stream.method != "hls") {
      continue;
    }
    if (has_word(stream.containers, "mp4")) {
      device.formats.push_back({home::ItemKind::video,
                                {},
                                {"hls"},
                                stream.video_codecs,
                                is_preferred ? stream.audio_codecs : Words{"aac"}});
    }
    is_preferred = false;
  }
}

/// Adds what the profile says about one file.
void add_file(const DeviceProfile& profile, const home::Item& item,
              media::DeviceAbilities& device) {
  const bool is_film = item.kind == home::ItemKind::video;
  const Words container{item.details.container};
  for (const auto& file : profile.files) {
    if (file.type == (is_film ? "video" : "audio") && takes_container(file.containers, item)) {
      device.formats.push_back({item.kind, {}, container, file.video_codecs, file.audio_codecs});
    }
  }
  // An app that states nothing at all, such as Findroid, plays every file.
  const bool plays_all = profile.files.empty() && profile.streams.empty();
  device.formats.push_back({item.kind, {}, plays_all ? container : Words{"none"}});
  limit_sounds(profile, item, device);
  if (is_film) {
    judge_picture(profile, item, device);
  }
}

media::DeviceAbilities abilities_for(const DeviceProfile& profile, const home::Item& item) {
  media::DeviceAbilities device{.film_target = home::RenditionFormat::hls_segment};
  add_streams(profile, device);
  for (const auto& version : item.versions) {
    add_file(profile, version, device);
  }
  add_file(profile, item, device);
  return device;
}

/// Apps switch between the tracks of an original file themselves, so a choice needs no stream.
media::PlaybackPlan plan_with_own_menus(const DeviceProfile& profile, home::Item item,
                                        const media::DeviceAbilities& device,
                                        media::PlaybackChoices choices) {
  auto sound = choices.sound;
  if (!sound && (!item.context.languages.sound.empty() || media::chosen_sound(item))) {
    sound = media::preferred_sound(item, [](const home::SoundTrack& /*track*/) { return true; });
  }
  for (std::uint32_t at = 0; sound && at < item.details.sounds.size(); ++at) {
    item.details.sounds[at].is_default = at == sound;
  }
  const auto subtitle = choices.subtitle;
  if (profile.embeds(picture_subtitle_codec(item))) {
    choices.subtitle.reset();
  }
  auto plan = media::plan_playback(item, device, choices);
  // On some TVs, Samsung's app says that it plays only the first sound of a file.
  const auto conditions =
      conditions_for(profile, item, "videoaudio", media::sound_of(item, plan.sound.track).codec);
  if (plan.sound.track.value_or(0) != 0 && std::ranges::any_of(conditions, [](const auto& each) {
        return holds(each, {{"issecondaryaudio", "true"}}) == false;
      })) {
    choices.handling_min = std::max(choices.handling_min, media::Handling::remux);
    plan = media::plan_playback(item, device, choices);
  }
  plan.subtitles.track = subtitle ? subtitle : plan.subtitles.track;
  return plan;
}

}  // namespace

bool DeviceProfile::takes_subtitles(std::string_view format, std::string_view method) const {
  return std::ranges::any_of(subtitles, [format, method](const Entry& each) {
    return each.method == method && has_word(each.codecs, format);
  });
}

Result<DeviceProfile> read_profile(const Json& json) {
  ProfileReader in;
  in.require(json.is_object() || json.is_null(), "DeviceProfile", "an object");
  const auto bitrate = in.text(json, "MaxStreamingBitrate");
  in.require(bitrate.empty() || number_of(bitrate) >= 0.0, "MaxStreamingBitrate", "a number");
  DeviceProfile profile{in.entries(json, "DirectPlayProfiles"),
                        in.entries(json, "TranscodingProfiles"), in.entries(json, "CodecProfiles"),
                        in.entries(json, "SubtitleProfiles"),
                        limit_from(number_of(bitrate).value_or(0) / 1000)};
  return in.error ? Result<DeviceProfile>(*in.error) : std::move(profile);
}

ItemId version_for(const DeviceProfile& profile, const home::Item& film) {
  const auto device = abilities_for(profile, film);
  return media::choose_version(film, device, {.bitrate_max_kbps = profile.bitrate_max_kbps}).id;
}

media::PlaybackPlan plan_for(const DeviceProfile& profile, const home::Item& item,
                             media::PlaybackChoices choices) {
  const std::uint32_t least_kbps = item.kind == home::ItemKind::video ? 100 : 32;
  const auto h264_max_kbps =
      bound_of(conditions_for(profile, item, "video", "h264"), "videobitrate", least_kbps * 1000) /
      1000;
  auto device = abilities_for(profile, item);
  choices.bitrate_max_kbps =
      profile.bitrate_max_kbps == 0 ? 0 : std::max(profile.bitrate_max_kbps, least_kbps);
  auto plan = plan_with_own_menus(profile, item, device, choices);
  if (plan.method == media::PlaybackMethod::original || item.kind != home::ItemKind::video) {
    return plan;
  }
  choices.handling_min = std::max(choices.handling_min, media::Handling::remux);
  if (const auto stream = std::ranges::find(profile.streams, "video", &Entry::type);
      stream != profile.streams.end()) {
    for (auto& codec : device.codecs) {
      lower_to(codec.channels_max, bound_of(stream->conditions, "audiochannels"));
    }
  }
  if (plan.method == media::PlaybackMethod::transcode) {
    lower_to(choices.bitrate_max_kbps, h264_max_kbps);
  }
  return media::plan_playback(item, device, choices);
}

std::string container_name(const home::Item& item) {
  static const std::map<std::string, std::string> names{
      {"matroska", "mkv"}, {"mpegts", "ts"}, {"adts", "aac"}};
  const auto found = names.find(item.details.container);
  if (found != names.end()) {
    return found->second;
  }
  return item.details.container.empty() ? item.extension : item.details.container;
}

std::string range_name(const home::PictureTraits& picture) {
  constexpr std::array names{"SDR", "HDR10", "HLG"};
  return picture.needs_dolby_vision ? "DOVI" : names.at(static_cast<std::size_t>(picture.transfer));
}

/// The catalogue lacks this codec, so it goes by the kind of disc that such a picture comes from.
std::string picture_subtitle_codec(const home::Item& film) {
  return film.width <= 720 ? "dvdsub" : "pgssub";
}

}  // namespace hearth::jellyfin
