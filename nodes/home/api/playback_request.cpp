#include "nodes/home/api/playback_request.hpp"

#include "nodes/home/api/json_body.hpp"
#include "nodes/home/api/library_arguments.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

namespace hearth::gateway {

namespace {

using MemberType = JsonMember::Type;
using NameList = std::vector<std::string>;

constexpr std::size_t codec_abilities_max = 64;

/// A limit is absent, zero, or from `least` to `most`.
Result<void> check_limit(const nlohmann::json& object, const char* name, std::uint32_t least,
                         std::uint32_t most) {
  const auto value = object.value(name, 0U);
  if (value != 0 && (value < least || value > most)) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("\"{}\" must be from {} to {}", name, least, most)};
  }
  return {};
}

Result<media::CodecLimits> codec_limits_in(const nlohmann::json& codec) {
  static constexpr auto members = std::to_array<JsonMember>({
      {"codec", MemberType::text, true},
      {"profiles", MemberType::texts},
      {"tags", MemberType::texts},
      {"levelMax", MemberType::number},
      {"bitDepthMax", MemberType::number},
      {"widthMax", MemberType::number},
      {"heightMax", MemberType::number},
      {"frameRateMax", MemberType::number},
      {"channelsMax", MemberType::number},
      {"sampleRateMaxHz", MemberType::number},
  });
  HEARTH_TRY(check_members(codec, members));
  HEARTH_TRY(check_limit(codec, "widthMax", 16, 65'535));
  HEARTH_TRY(check_limit(codec, "heightMax", 16, 65'535));
  HEARTH_TRY(check_limit(codec, "sampleRateMaxHz", 8000, 100'000'000));
  return media::CodecLimits{.codec = codec.value("codec", ""),
                            .profiles = codec.value("profiles", NameList{}),
                            .tags = codec.value("tags", NameList{}),
                            .level_max = codec.value("levelMax", 0U),
                            .bit_depth_max = codec.value("bitDepthMax", 0U),
                            .width_max = codec.value("widthMax", 0U),
                            .height_max = codec.value("heightMax", 0U),
                            .frame_rate_max = codec.value("frameRateMax", 0U),
                            .channels_max = codec.value("channelsMax", 0U),
                            .sample_rate_max_hz = codec.value("sampleRateMaxHz", 0U)};
}

Result<media::DeviceAbilities> device_in(const nlohmann::json& body) {
  media::DeviceAbilities device{.film_target = home::RenditionFormat::hls_segment,
                                .shows_hdr = body.value("hdr", false),
                                .deinterlaces = false,
                                .chooses_tracks = false,
                                .needs_closed_gops = body.value("needsClosedGops", false)};
  const auto codecs = body.value("codecs", nlohmann::json::array());
  if (codecs.size() > codec_abilities_max) {
    return Error{ErrorCode::value_invalid, "\"codecs\" may have at most 64 entries"};
  }
  NameList names;
  for (const auto& codec : codecs) {
    HEARTH_TRY_VALUE(limits, codec_limits_in(codec));
    device.codecs.push_back(limits);
    names.push_back(limits.codec);
  }
  auto in_hls = body.value("hlsCodecs", NameList{});
  in_hls.insert(in_hls.end(), {"h264", "aac"});
  // An empty list would accept everything, so each kind has an entry that no file matches.
  for (const auto kind : {home::ItemKind::audio, home::ItemKind::video}) {
    device.formats.push_back({kind, {}, {"hls"}, in_hls, in_hls});
    if (const auto mimes = body.value("mimes", NameList{}); !mimes.empty() && !names.empty()) {
      device.formats.push_back({kind, mimes, {}, names, names});
    }
  }
  return device;
}

Result<media::PlaybackChoices> choices_in(const nlohmann::json& body) {
  constexpr auto levels = std::to_array<std::string_view>({"keep", "remux", "convert"});
  const auto* level = std::ranges::find(levels, body.value("atLeast", "keep"));
  if (level == levels.end()) {
    return Error{ErrorCode::value_invalid, "\"atLeast\" must be keep, remux or convert"};
  }
  HEARTH_TRY(check_limit(body, "maxBitrateKbps", 100, 100'000));
  HEARTH_TRY(check_limit(body, "maxHeight", 16, 2160));
  const auto index = [&body](const char* name) {
    return body.contains(name) ? std::optional(body.value(name, 0U)) : std::nullopt;
  };
  return media::PlaybackChoices{
      .bitrate_max_kbps = body.value("maxBitrateKbps", 0U),
      .height_max = body.value("maxHeight", 0U),
      .sound = index("sound"),
      .subtitle = index("subtitle"),
      .wants_forced_only = body.value("forcedOnly", false),
      .handling_min = static_cast<media::Handling>(level - levels.begin() + 1)};
}

}  // namespace

Result<PlaybackRequest> playback_request(const http::Request& request) {
  HEARTH_TRY_VALUE(body, json_body(request, {{"mimes", MemberType::texts},
                                             {"codecs", MemberType::objects},
                                             {"hlsCodecs", MemberType::texts},
                                             {"hdr", MemberType::flag},
                                             {"needsClosedGops", MemberType::flag},
                                             {"hlsSubtitles", MemberType::flag},
                                             {"forReceiver", MemberType::flag},
                                             {"version", MemberType::text},
                                             {"sound", MemberType::number},
                                             {"subtitle", MemberType::number},
                                             {"forcedOnly", MemberType::flag},
                                             {"maxBitrateKbps", MemberType::number},
                                             {"maxHeight", MemberType::number},
                                             {"atLeast", MemberType::text}}));
  HEARTH_TRY_VALUE(device, device_in(body));
  HEARTH_TRY_VALUE(choices, choices_in(body));
  const auto named = body.value("version", "");
  HEARTH_TRY_VALUE(version, named.empty() ? Result<ItemId>(ItemId{}) : item_of(named));
  return PlaybackRequest{device, choices, body.value("hlsSubtitles", false),
                         body.value("forReceiver", false), version};
}

}  // namespace hearth::gateway
