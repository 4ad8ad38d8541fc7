#include "nodes/home/api/playback_route.hpp"

#include "actors/library/names/text_tags.hpp"
#include "messages/base/language.hpp"
#include "messages/base/result.hpp"
#include "nodes/home/api/home_route.hpp"
#include "nodes/home/api/library_arguments.hpp"
#include "nodes/home/api/playback_request.hpp"
#include "nodes/home/api/receiver_urls.hpp"
#include "nodes/home/api/rendition_query.hpp"
#include "nodes/home/media/encoding.hpp"
#include "nodes/home/media/film_encoding.hpp"
#include "nodes/home/media/film_plan.hpp"
#include "nodes/home/media/film_versions.hpp"
#include "nodes/home/media/hls_playlist.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::gateway {

namespace {

template <class Value>
void add_unless_default(nlohmann::ordered_json& json, const char* name, const Value& value) {
  if (value != Value{}) {
    json[name] = value;
  }
}

template <class Track>
nlohmann::ordered_json track_json(const Track& track) {
  auto json = nlohmann::ordered_json::object();
  add_unless_default(json, "language", track.language);
  add_unless_default(json, "languageTag", language_tag(track.language));
  add_unless_default(json, "title", track.title);
  add_unless_default(json, "default", track.is_default);
  return json;
}

nlohmann::ordered_json subtitle_json(const home::Subtitle& subtitle) {
  auto json = track_json(subtitle);
  add_unless_default(json, "forced", subtitle.is_forced);
  add_unless_default(json, "forDeaf", subtitle.is_for_deaf);
  return json;
}

std::string subtitle_url(const std::string& base, std::size_t track) {
  return fmt::format("{}/subtitle.vtt?track={}", base, track);
}

Result<home::Item> version_for(const home::Item& item, const PlaybackRequest& asked) {
  if (asked.version.is_zero()) {
    return media::choose_version(item, asked.device, asked.choices);
  }
  auto named = media::version_named(item, asked.version);
  if (named.id != asked.version) {
    return Error{ErrorCode::value_invalid, "the item has no such version: use an id of its list"};
  }
  return named;
}

Result<void> check_playback(const home::Item& item, const media::PlaybackChoices& choices) {
  const auto& details = item.details;
  if (item.kind != home::ItemKind::audio && item.kind != home::ItemKind::video) {
    return Error{ErrorCode::not_convertible, "only songs and films are played: use mediaUrl"};
  }
  if (choices.sound >= details.sounds.size() ||
      choices.subtitle >= details.subtitles.size() + details.picture_subtitles.size()) {
    return Error{ErrorCode::value_invalid, "the item has no such track: use an index of its lists"};
  }
  return {};
}

/// A sentence for people if the film has only sound that the home cannot decode, or else empty.
std::string sound_warning(const home::Item& film) {
  const auto codec = film.details.tag(home::undecodable_sound_tag);
  return codec.empty() || !film.details.audio_codec.empty()
             ? ""
             : fmt::format(
                   "The home cannot decode this film's sound ({}). It is silent unless the "
                   "player decodes the original file.",
                   codec);
}

nlohmann::ordered_json plan_json(const home::Item& item, const PlaybackRequest& asked,
                                 const MediaUrls& urls, bool takes_media_playlist) {
  constexpr std::array actions{"", "keep", "remux", "convert"};
  auto choices = asked.choices;
  auto plan = media::plan_playback(item, asked.device, choices);
  // A receiver is given one URL, and only a playlist leads it to the subtitles.
  if (asked.is_for_receiver && asked.lists_subtitles && plan.subtitles.track &&
      plan.method == media::PlaybackMethod::original) {
    choices.handling_min = media::Handling::remux;
    plan = media::plan_playback(item, asked.device, choices);
  }
  nlohmann::ordered_json json{{"url", planned_url(item, plan, asked, urls)},
                              {"hls", media::is_hls(plan.rendition.format)}};
  const auto add = [&](const char* name, const media::StreamPlan& stream) {
    if (stream.handling != media::Handling::none) {
      json[name] = {{"action", actions.at(static_cast<std::size_t>(stream.handling))},
                    {"reason", stream.reason}};
    }
    if (stream.track) {
      json[name]["track"] = *stream.track;
    }
  };
  add("picture", plan.picture);
  add("sound", plan.sound);
  add("subtitles", plan.subtitles);
  add_unless_default(json, "warning", sound_warning(item));
  add_unless_default(json, "warning", media::colour_warning(item, asked.device, plan));
  if (media::is_hls(plan.rendition.format)) {
    auto download = plan.rendition;
    download.format = home::RenditionFormat::hls_fragment;
    download.is_background = true;
    json["segmentsUrl"] = urls.renditions_url(item) + "/index.json?" + film_query(download);
    // On an SDR screen, Apple's player refuses a variant that is marked as HDR. Given the media
    // playlist, it tone-maps by itself. Only a multivariant playlist leads it to subtitles.
    const bool needs_subtitles = asked.lists_subtitles && plan.subtitles.track;
    if (takes_media_playlist && !needs_subtitles && plan.rendition.copies_video &&
        item.details.picture.transfer != home::Transfer::sdr) {
      json["url"] = urls.renditions_url(item) + "/index.m3u8?" + film_query(plan.rendition) +
                    "&stamp=" + media::film_stamp(item);
    }
  }
  if (plan.subtitles.track && !plan.rendition.burnt_subtitle) {
    json["subtitles"]["url"] = subtitle_url(urls.renditions_url(item), *plan.subtitles.track);
  }
  return json;
}

Result<home::Item> playable_version(const home::Item& shown, const PlaybackRequest& asked) {
  HEARTH_TRY_VALUE(version, version_for(shown, asked));
  HEARTH_TRY(check_playback(version, asked.choices));
  // A player shows no reason for a segment that fails, so it is told before it begins.
  if (version.details.picture.is_undecodable) {
    const auto plan = media::plan_playback(version, asked.device, asked.choices);
    HEARTH_TRY(plan.method == media::PlaybackMethod::original
                   ? Result<void>()
                   : media::check_decodable(version, plan.rendition));
  }
  return std::move(version);
}

Task<http::Response> show_playback(const HomeRequest& asked) {
  const auto id = co_await item_of(asked.values.at("item"));
  const auto wanted = co_await playback_request(asked.request);
  const bool takes_media_playlist = co_await flag_in(asked.query, "mediaPlaylist");
  const bool keeps_origin = co_await flag_in(asked.query, "sameOrigin");
  const auto& login = asked.context.login;
  const bool is_signed = wanted.is_for_receiver && !login.is_zero();
  auto urls = asked.urls;
  if (is_signed && !keeps_origin) {
    urls.origin = origin_for_receiver(asked.context, asked.request);
  }
  const auto shown = co_await asked.library.show(id);
  const auto item = co_await playable_version(shown, wanted);
  auto json = plan_json(item, wanted, is_signed ? for_receiver(urls, login, item.id) : urls,
                        takes_media_playlist);
  if (const auto speed = item.context.slow_percent;
      speed != 0 && json["picture"]["action"] == "convert") {
    json["conversionSpeedPercent"] = speed;
  }
  if (!shown.versions.empty()) {
    json["version"] = to_text(item.id);
  }
  co_return ok(json);
}

}  // namespace

std::string planned_url(const home::Item& item, const media::PlaybackPlan& plan,
                        const PlaybackRequest& asked, const MediaUrls& urls) {
  const auto& rendition = plan.rendition;
  if (plan.method == media::PlaybackMethod::original) {
    return urls.media_url(item);
  }
  const auto base = urls.renditions_url(item);
  if (!media::is_hls(rendition.format)) {
    return fmt::format("{}/stream?format={}&{}", base, media::extension_of(item, rendition),
                       film_query(rendition));
  }
  auto url = fmt::format("{}/master.m3u8?{}", base, film_query(rendition));
  if (asked.lists_subtitles) {
    const auto track = rendition.burnt_subtitle ? std::nullopt : plan.subtitles.track;
    url += track ? fmt::format("&subtitles=1&track={}", *track) : "&subtitles=1";
  }
  return url;
}

http::RouteHandler playback_route(const ApiContext& context) {
  return home_route(context, show_playback, /*only_reads=*/true);
}

void add_tracks(nlohmann::ordered_json& json, const home::ItemDetails& details,
                const std::string& base) {
  for (const auto& subtitle : details.subtitles) {
    auto& tracks = json["subtitles"];
    nlohmann::ordered_json track{{"url", subtitle_url(base, tracks.size())},
                                 {"external", subtitle.is_external}};
    track.update(subtitle_json(subtitle));
    tracks.push_back(std::move(track));
  }
  for (const auto& subtitle : details.picture_subtitles) {
    json["pictureSubtitles"].push_back(subtitle_json(subtitle));
  }
  for (const auto& sound : details.sounds) {
    auto track = track_json(sound);
    track["codec"] = sound.codec;
    add_unless_default(track, "channels", sound.channels);
    add_unless_default(track, "sampleRateHz", sound.sample_rate_hz);
    add_unless_default(track, "commentary", sound.is_commentary);
    add_unless_default(track, "external", sound.file != 0);
    json["sounds"].push_back(std::move(track));
  }
  if (details.picture.frame_rate_mhz != 0) {
    json["frameRate"] = details.picture.frame_rate_mhz / 1000.0;
  }
  if (details.picture.transfer != home::Transfer::sdr) {
    json["hdr"] = details.picture.transfer == home::Transfer::pq ? "pq" : "hlg";
  }
  add_unless_default(json, "needsDolbyVision", details.picture.needs_dolby_vision);
}

}  // namespace hearth::gateway
