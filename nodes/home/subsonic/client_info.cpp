#include "nodes/home/subsonic/client_info.hpp"

#include "messages/base/text.hpp"
#include "nodes/home/media/encoding.hpp"
#include "nodes/home/media/playback_plan.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::subsonic {

namespace {

using home::RenditionFormat;
using ClientJson = nlohmann::json;

constexpr std::size_t client_info_bytes_max = 64U << 10U;
constexpr std::size_t codec_name_bytes_max = 64;
constexpr std::uint32_t transcode_kbps_min = 8;

/// Each group holds the names that FFmpeg and apps have for one container or codec.
constexpr auto container_aliases = std::to_array<std::string_view>(
    {" mp4 m4a m4b mov ipod ", " ogg oga opus ", " adts aac ", " matroska mka mkv ", " asf wma ",
     " aiff aif ", " wv wavpack ", " mp3 mpeg "});
constexpr auto codec_aliases = std::to_array<std::string_view>(
    {" pcm lpcm wav pcm_s16le pcm_s24le pcm_s16be pcm_s24be ", " wma wmav1 wmav2 ", " wavpack wv ",
     " dsd dsd_lsbf_planar dsd_msbf_planar dsd_lsbf dsd_msbf ", " ac3 ac-3 ", " eac3 ec-3 "});

struct TranscodeTarget {
  RenditionFormat format;
  std::string_view container;
  std::string_view codec;
};

constexpr std::array transcode_targets{TranscodeTarget{RenditionFormat::mp3, "mp3", "mp3"},
                                       TranscodeTarget{RenditionFormat::aac, "aac", "aac"},
                                       TranscodeTarget{RenditionFormat::opus, "ogg", "opus"},
                                       TranscodeTarget{RenditionFormat::flac, "flac", "flac"}};

bool is_alias(const auto& groups, std::string_view left, std::string_view right) {
  const auto has = [](std::string_view group, std::string_view name) {
    return group.find(" " + std::string(name) + " ") != std::string_view::npos;
  };
  return left == right || std::ranges::any_of(groups, [&](std::string_view group) {
           return has(group, left) && has(group, right);
         });
}

bool names_accept(const std::vector<std::string>& names, const auto& groups,
                  std::string_view name) {
  return names.empty() ||
         std::ranges::any_of(names, [&](auto& each) { return is_alias(groups, each, name); });
}

// ---- reading ----

/// Apps write null for what they do not set.
template <class Value>
Value member_or(const ClientJson& object, const char* name, const Value& fallback) {
  return object.contains(name) && !object[name].is_null() ? object[name].get<Value>() : fallback;
}

std::uint32_t limit_in(const ClientJson& object, const char* name, double unit = 1) {
  const auto value = member_or(object, name, 0.0);
  return value <= 0 ? 0 : static_cast<std::uint32_t>(std::clamp(value / unit, 1.0, 1e9));
}

std::vector<std::string> lower_names(const ClientJson& object, const char* name) {
  auto names = member_or(object, name, std::vector<std::string>());
  std::ranges::transform(names, names.begin(), [](auto& each) { return ascii_lower(each); });
  return std::ranges::count(names, "*") != 0 ? std::vector<std::string>() : names;
}

std::string lower_name(const ClientJson& object, const char* name) {
  return ascii_lower(member_or(object, name, std::string()));
}

ClientJson::array_t objects_in(const ClientJson& object, const char* name) {
  return member_or(object, name, ClientJson::array_t());
}

CodecLimitation read_limitation(const std::string& codec, const ClientJson& json) {
  CodecLimitation limitation{codec,
                             member_or(json, "name", std::string()),
                             member_or(json, "comparison", std::string()),
                             {},
                             member_or(json, "required", true)};
  for (const auto& value : objects_in(json, "values")) {
    const auto text = value.is_string() ? value.get<std::string>() : input::dump_json(value);
    std::from_chars(text.data(), text.data() + text.size(), limitation.values.emplace_back());
  }
  return limitation;
}

/// Throws if a member has the wrong type.
ClientInfo client_info_in(const ClientJson& json) {
  ClientInfo client{limit_in(json, "maxAudioBitrate", 1000),
                    limit_in(json, "maxTranscodingAudioBitrate", 1000)};
  for (const auto& each : objects_in(json, "directPlayProfiles")) {
    const auto protocols = lower_names(each, "protocols");
    client.direct.push_back({lower_names(each, "containers"), lower_names(each, "audioCodecs"),
                             limit_in(each, "maxAudioChannels"),
                             protocols.empty() || std::ranges::count(protocols, "http") != 0});
  }
  for (const auto& each : objects_in(json, "transcodingProfiles")) {
    if (lower_name(each, "protocol") != "hls") {
      const auto container = lower_name(each, "container");
      const auto codec = lower_name(each, "audioCodec");
      client.targets.push_back(
          {{container}, {codec.empty() ? container : codec}, limit_in(each, "maxAudioChannels")});
    }
  }
  for (const auto& each : objects_in(json, "codecProfiles")) {
    // Each limitation gets a copy of the name.
    const auto codec = lower_name(each, "name").substr(0, codec_name_bytes_max);
    for (const auto& limitation : objects_in(each, "limitations")) {
      client.limitations.push_back(read_limitation(codec, limitation));
    }
  }
  return client;
}

// ---- deciding ----

/// Zero for what is unknown, which is true of every "audioProfile".
std::uint64_t property_of(const StreamDetails& stream, std::string_view name) {
  for (const auto& [known, value] : {std::pair{"audioChannels", stream.channels},
                                     std::pair{"audioBitrate", stream.bits_per_second},
                                     std::pair{"audioSamplerate", stream.sample_rate_hz},
                                     std::pair{"audioBitdepth", stream.bit_depth}}) {
    if (name == known) {
      return value;
    }
  }
  return 0;
}

bool is_broken_by(const CodecLimitation& limitation, const StreamDetails& stream) {
  const auto value = property_of(stream, limitation.property);
  const auto& values = limitation.values;
  if (!limitation.is_required || value == 0 || values.empty() ||
      !is_alias(codec_aliases, limitation.codec, stream.codec)) {
    return false;
  }
  const bool is_listed = std::ranges::count(values, value) != 0;
  const auto& comparison = limitation.comparison;
  return (comparison == "Equals" && !is_listed) || (comparison == "NotEquals" && is_listed) ||
         (comparison == "LessThanEqual" && value > values.front()) ||
         (comparison == "GreaterThanEqual" && value < values.front());
}

/// Null if the stream meets all limitations.
const CodecLimitation* broken_limitation(const ClientInfo& client, const StreamDetails& stream) {
  const auto found = std::ranges::find_if(
      client.limitations, [&](const auto& each) { return is_broken_by(each, stream); });
  return found == client.limitations.end() ? nullptr : &*found;
}

std::uint32_t lower_limit(std::uint64_t left, std::uint64_t right) {
  const auto limit = left == 0 || right == 0 ? left + right : std::min(left, right);
  return static_cast<std::uint32_t>(std::min<std::uint64_t>(limit, UINT32_MAX));
}

/// The highest value up to `wanted` that the app's limitations allow, or else the lowest that they
/// list. Zero: they allow any.
std::uint32_t upper_bound_of(const ClientInfo& client, std::string_view codec,
                             std::string_view property, std::uint64_t wanted) {
  std::uint32_t bound = 0;
  for (const auto& each : client.limitations) {
    if (each.codec != codec || each.property != property || each.values.empty()) {
      continue;
    }
    if (each.comparison == "LessThanEqual") {
      bound = lower_limit(bound, each.values.front());
    } else if (each.comparison == "Equals") {
      bound = lower_limit(bound, std::ranges::min(each.values, {}, [wanted](std::uint64_t value) {
                            return std::pair(value > wanted, value > wanted ? value : ~value);
                          }));
    }
  }
  return bound;
}

/// A device that plays no file as it is.
media::DeviceAbilities device_without_formats() {
  return {.formats = {{.mimes = {"none"}}}};
}

/// Why `profile` does not play the song as it is. Empty: it does.
std::string direct_play_fault(const home::Item& song, const ClientInfo& client,
                              const PlayProfile& profile) {
  const auto& details = song.details;
  if (!profile.takes_http) {
    return "The profile does not allow HTTP.";
  }
  if (!names_accept(profile.containers, container_aliases, details.container) &&
      !names_accept(profile.containers, container_aliases, song.extension)) {
    return "The profile does not allow this container.";
  }
  if (!names_accept(profile.codecs, codec_aliases, details.audio_codec)) {
    return "The profile does not allow this codec.";
  }
  media::DeviceAbilities device;
  device.channels_max = profile.channels_max;
  const auto plan =
      media::plan_playback(song, device, {.bitrate_max_kbps = client.bitrate_max_kbps});
  if (plan.method != media::PlaybackMethod::original) {
    return plan.sound.reason;
  }
  const auto* broken = broken_limitation(client, stream_details(song, {}));
  return broken == nullptr ? "" : "The app does not allow this " + broken->property + ".";
}

std::optional<home::Rendition> plan_conversion(const home::Item& song, const ClientInfo& client,
                                               const PlayProfile& profile) {
  const auto target = std::ranges::find_if(transcode_targets, [&](const TranscodeTarget& each) {
    return names_accept(profile.containers, container_aliases, each.container) &&
           names_accept(profile.codecs, codec_aliases, each.codec);
  });
  if (target == transcode_targets.end()) {
    return std::nullopt;
  }
  const auto original = stream_details(song, {});
  const auto bound = [&](auto property) {
    return upper_bound_of(client, target->codec, property, property_of(original, property));
  };
  auto device = device_without_formats();
  device.audio_target = target->format;
  device.channels_max = lower_limit(profile.channels_max, bound("audioChannels"));
  device.sample_rate_max_hz = bound("audioSamplerate");
  device.audio_bit_depth_max = bound("audioBitdepth");
  const auto line_kbps = lower_limit(client.bitrate_max_kbps, client.transcoded_max_kbps);
  const auto line_bits = line_kbps == 0 ? UINT64_MAX : std::uint64_t{line_kbps} * 1000;
  const auto kbps = lower_limit(
      line_kbps, upper_bound_of(client, target->codec, "audioBitrate", line_bits) / 1000);
  const bool may_copy = broken_limitation(client, original) == nullptr;
  auto plan = media::plan_playback(
      song, device,
      {.bitrate_max_kbps = kbps == 0 ? 0 : std::max(kbps, transcode_kbps_min),
       .handling_min = may_copy ? media::Handling::remux : media::Handling::convert});
  plan.rendition.has_exact_rate =
      !plan.rendition.copies_audio &&
      std::ranges::any_of(client.limitations, [&](const CodecLimitation& each) {
        return each.codec == target->codec && each.property == "audioSamplerate" &&
               each.comparison == "Equals";
      });
  const bool is_allowed =
      plan.rendition.format == target->format &&
      broken_limitation(client, stream_details(song, plan.rendition)) == nullptr;
  return is_allowed ? std::optional(plan.rendition) : std::nullopt;
}

}  // namespace

Result<ClientInfo> read_client_info(std::string_view json) {
  const Error invalid{ErrorCode::value_invalid,
                      "The body must be a ClientInfo in JSON, of at most 64 KiB."};
  const auto parsed =
      json.size() <= client_info_bytes_max ? input::json_or_null<ClientJson>(json) : ClientJson();
  try {
    return parsed.is_object() ? Result<ClientInfo>(client_info_in(parsed)) : invalid;
  } catch (const ClientJson::exception&) {
    return invalid;
  }
}

StreamDetails stream_details(const home::Item& song, const home::Rendition& rendition) {
  const auto& details = song.details;
  StreamDetails stream{details.container,      details.audio_codec,
                       details.channels,       media::bitrate_kbps_of(song) * 1000,
                       details.sample_rate_hz, details.bit_depth};
  const auto target =
      std::ranges::find(transcode_targets, rendition.format, &TranscodeTarget::format);
  if (target == transcode_targets.end()) {
    return stream;
  }
  stream.container = target->container;
  const auto encoding = media::encoding_of(song, rendition);
  return encoding.copies_audio
             ? stream
             : StreamDetails{stream.container,
                             std::string(target->codec),
                             encoding.channels,
                             std::uint64_t{encoding.audio_kbps} * 1000,
                             encoding.sample_rate_hz,
                             rendition.format == RenditionFormat::flac ? encoding.bit_depth : 0};
}

TranscodeDecision decide_transcode(const home::Item& song, const ClientInfo& client) {
  TranscodeDecision decision;
  for (const auto& profile : client.direct) {
    if (decision.reasons.emplace_back(direct_play_fault(song, client, profile)).empty()) {
      return {home::Rendition{}};
    }
  }
  if (client.direct.empty()) {
    decision.reasons.emplace_back("The app plays no file as it is.");
  }
  for (std::size_t i = 0; i < client.targets.size() && !decision.rendition; ++i) {
    decision.rendition = plan_conversion(song, client, client.targets[i]);
  }
  return decision;
}

}  // namespace hearth::subsonic
