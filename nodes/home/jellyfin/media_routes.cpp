// How an item is played, and the routes that its id alone opens.

#include "nodes/home/api/media_routes.hpp"

#include "messages/base/text.hpp"
#include "messages/seal/random.hpp"
#include "nodes/home/api/amended_exchange.hpp"
#include "nodes/home/jellyfin/item_dto.hpp"
#include "nodes/home/jellyfin/item_query.hpp"
#include "nodes/home/jellyfin/routes.hpp"
#include "nodes/home/jellyfin/source_dto.hpp"
#include "nodes/home/media/download.hpp"
#include "nodes/home/media/encoding.hpp"
#include "nodes/home/media/film_versions.hpp"
#include "nodes/home/media/hls_playlist.hpp"
#include "nodes/home/media/hls_variants.hpp"
#include "nodes/home/media/serve_archive.hpp"
#include "nodes/home/media/serve_media.hpp"
#include "nodes/home/media/subtitle_timing.hpp"
#include "nodes/home/media/track_choice.hpp"
#include "nodes/home/media/whole_fetch.hpp"

#include <algorithm>
#include <fmt/format.h>

namespace hearth::jellyfin {
namespace {

using home::RenditionFormat;

bool is_playable(const home::Item& item) {
  return item.kind == home::ItemKind::audio || item.kind == home::ItemKind::video;
}

media::PlaybackChoices read_choices(Parameters& in, const home::Item& file) {
  const auto subtitle = in.number("SubtitleStreamIndex");
  media::PlaybackChoices choices{
      .sound = track_at(file, TrackKind::sound, in.number("AudioStreamIndex")),
      .subtitle = track_at(file, TrackKind::subtitle, subtitle),
      .wants_forced_only = subtitle == -1};
  // After a failure, an app first turns off the one, and then the other as well.
  if (in.flag("EnableDirectPlay") == false) {
    const bool may_copy =
        in.flag("EnableDirectStream") != false && in.flag("AllowVideoStreamCopy") != false;
    choices.handling_min = may_copy ? media::Handling::remux : media::Handling::convert;
  }
  return choices;
}

std::optional<std::uint32_t> first_sound_in(const home::Item& file, const std::string& language) {
  for (std::uint32_t at = 0; at < std::max<std::size_t>(file.details.sounds.size(), 1); ++at) {
    if (media::sound_of(file, at).language == language) {
      return at;
    }
  }
  return std::nullopt;
}

/// TV apps name a film's first version even if nobody chose it. So where that needs an encoder, its
/// stream is made from the version that suits best, if that has the same cut and the chosen sound.
Json offer_version(Call& call, const DeviceProfile& profile, home::Item film,
                   const home::Item& file) {
  const auto choices = read_choices(call.in, file);
  auto plan = plan_for(profile, file, choices);
  film.context.marks = {};  // They would lead to the cut that was begun.
  const auto best = media::version_named(film, version_for(profile, film));
  const auto track = plan.sound.track.value_or(0);
  const auto language = media::sound_of(file, track).language;
  const auto sound = first_sound_in(best, language);
  if (file.id != film.id || best.id == file.id ||
      plan.picture.handling != media::Handling::convert || plan.rendition.burnt_subtitle ||
      !sound || first_sound_in(file, language) != track) {
    return source_dto(*call.app, file, profile, plan);
  }
  const media::PlaybackChoices same{
      .sound = best.details.sounds.empty() ? std::nullopt : sound,
      .wants_forced_only = true,
      .handling_min = std::max(choices.handling_min, media::Handling::remux)};
  plan.rendition = plan_for(profile, best, same).rendition;
  auto source = source_dto(*call.app, file, profile, plan);
  source["TranscodingUrl"] = stream_url(*call.app, best, plan.rendition);
  return source;
}

Task<Answer> send_playback_info(Call& call) {
  auto profile = co_await read_profile(member_of(call.in.body(), "DeviceProfile"));
  if (const auto bitrate = call.in.count("MaxStreamingBitrate"); bitrate != 0) {
    profile.bitrate_max_kbps = media::capped((bitrate + 999) / 1000, profile.bitrate_max_kbps);
  }
  profile.channels_max = call.in.count("MaxAudioChannels");
  const auto named = call.id("MediaSourceId");
  const auto id = named.is_zero() ? call.id("id") : named;
  const auto item = co_await call.show(id);
  if (!is_playable(item)) {
    co_return Error{ErrorCode::value_invalid, "only songs and films are played"};
  }
  auto versions = versions_of(item, named.is_zero() ? version_for(profile, item) : item.id);
  versions.resize(named.is_zero() ? versions.size() : 1);
  auto sources = Json::array();
  for (const auto& file : versions) {
    sources.push_back(offer_version(call, profile, item, file));
  }
  co_return json_answer(
      {{"MediaSources", sources}, {"PlaySessionId", to_text(seal::random_id<SessionId>())}});
}

/// The exchange of a stream, which keeps the app's source alive.
http::ExchangePtr streaming(const Call& call) {
  return std::make_shared<gateway::AmendedExchange>(
      call.exchange, call.app, [](const http::Request& /*request*/, http::Response& response) {
        response.fields.set("x-robots-tag", "noindex");
      });
}

Task<Answer> send_bytes(const Call& call, const ItemId& file, const home::Rendition& rendition,
                        http::Fields fields = {}) {
  co_await call.check_parameters();
  media::Fetch fetch{call.server.home, file, home::StreamPart::media, {}};
  fetch.rendition = rendition;
  media::serve_media(call.server.loop, call.app->source, std::move(fetch), streaming(call),
                     {.fields = std::move(fields),
                      .item = file == call.item.id ? std::optional(call.item) : std::nullopt});
  co_return Answer();
}

Task<Answer> send_picture(Call& call) {
  if (const auto* library = library_with(call.item.id);
      library != nullptr && call.in.text("type") == "primary") {
    auto seen = co_await survey(call, *library);
    call.item = std::move(seen.pictured);
    call.in.set("type", tile_type(call.item));
  }
  const auto picture = picture_of(call.item, call.in.text("type"));
  if (picture.is_zero() || call.in.count("index") != 0) {
    co_return Error{ErrorCode::not_found, "the item has no such picture"};
  }
  const auto largest = [&in = call.in](const std::string& side) -> std::uint64_t {
    return std::max({in.count(side), in.count("max" + side), in.count("fill" + side)});
  };
  // Every app asks for sizes of its own. A few square bounds keep the cache of thumbnails useful.
  const bool is_poster = picture == call.item.context.film.poster;
  const auto wanted = is_poster ? std::max(largest("Width") * 3 / 2, largest("Height"))
                                : std::max(largest("Width"), largest("Height") * 16 / 9);
  std::uint32_t side = 1920;
  for (const auto smaller : {1280U, 640U, 320U}) {
    side = wanted != 0 && wanted <= smaller ? smaller : side;
  }
  http::Fields fields;
  fields.add("cache-control", "private, max-age=3600");
  co_return co_await send_bytes(call, picture, {RenditionFormat::jpeg, side, side},
                                std::move(fields));
}

/// Apps also download from the routes from which they play a file as it is.
Task<Answer> send_original(Call& call) {
  return send_bytes(call, call.item.id, media::download_of(call.item).rendition);
}

Task<Answer> send_download(Call& call) {
  const auto download = media::download_of(call.item);
  http::Fields fields;
  fields.add("content-disposition", media::attachment_field(download.file_name));
  return send_bytes(call, call.item.id, download.rendition, std::move(fields));
}

/// `container` lists what the app plays, as in "mp3,flac,m4a|aac".
Task<Answer> send_song(Call& call) {
  auto& in = call.in;
  if (in.flag("static") == true || call.item.kind != home::ItemKind::audio) {
    return send_original(call);
  }
  DeviceProfile profile{.bitrate_max_kbps =
                            in.count("maxStreamingBitrate", in.count("audioBitRate")) / 1000};
  for (const auto& entry : split_at_any(in.text("container"), ",")) {
    if (const auto names = words_of(entry); !names.empty()) {
      profile.files.push_back({"audio", {names.front()}, {}, {names.begin() + 1, names.end()}});
    }
  }
  return send_bytes(call, call.item.id, plan_for(profile, call.item, {}).rendition);
}

/// JellyCon ignores `TranscodingUrl`, and puts its limits into a URL of its own.
Task<Answer> send_master_playlist(Call& call) {
  auto& in = call.in;
  const auto& film = call.item;
  auto choices = read_choices(in, film);
  choices.handling_min = std::max(choices.handling_min, media::Handling::remux);
  const auto limit = [&in](const char* name, std::uint32_t least) {
    return in.count(name) == 0 ? 0 : std::max(in.count(name), least);
  };
  choices.bitrate_max_kbps = limit("VideoBitrate", 100'000) / 1000;
  const media::DeviceAbilities player{
      .formats = {{home::ItemKind::video, {}, {"hls"}, {"h264"}, {"aac"}}},
      .channels_max = in.count("TranscodingMaxAudioChannels"),
      .width_max = limit("MaxWidth", 16),
      .height_max = limit("MaxHeight", 16),
      .film_target = RenditionFormat::hls_segment};
  if (film.kind != home::ItemKind::video) {
    in.reject("only a film has this playlist");
  }
  co_await call.check_parameters();
  const auto rendition = media::plan_playback(film, player, choices).rendition;
  call.exchange->respond(media::hls_response(fmt::format("#EXTM3U\n#EXT-X-STREAM-INF:{}\n{}\n",
                                                         media::variant_attributes(film, rendition),
                                                         stream_url(*call.app, film, rendition))));
  co_return Answer();
}

/// The URLs that this API makes itself name their renditions as Hearth's own API does.
Task<Answer> send_rendition(Call& call) {
  static const Words files{"index.m3u8", "segment.ts", "segment.m4s", "header.mp4", "stream"};
  const auto file = call.in.text("file");
  if (!has_word(files, file)) {
    co_return Error{ErrorCode::not_found, "there is no such rendition"};
  }
  gateway::serve_media_request(call.server.loop, call.app->source,
                               {{}, {call.server.home, call.item.id}, file}, streaming(call));
  co_return Answer();
}

/// Samsung's app takes subtitles as JSON.
Task<Answer> send_track_events(Call& call, const home::Rendition& webvtt) {
  media::Fetch fetch{call.server.home, call.item.id, home::StreamPart::media, {}};
  fetch.rendition = webvtt;
  const auto text = co_await media::fetch_whole(call.app->source, fetch);
  auto events = Json::array();
  for (const auto& cue : media::subtitle_cues(text)) {
    events.push_back({{"Id", std::to_string(events.size() + 1)},
                      {"Text", cue.text},
                      {"StartPositionTicks", cue.from_ms * ticks_per_ms},
                      {"EndPositionTicks", cue.to_ms * ticks_per_ms}});
  }
  co_return json_answer({{"TrackEvents", events}});
}

Task<Answer> send_subtitles(Call& call) {
  auto& in = call.in;
  const auto track = track_at(call.item, TrackKind::subtitle, in.number("index"));
  const auto format = in.text("format");
  const bool is_srt = format == "srt" || format == "subrip";
  const bool is_json = format == "js" || format == "json";
  if (!track || *track >= call.item.details.subtitles.size() ||
      (!is_srt && !is_json && format != "vtt" && format != "webvtt")) {
    co_return Error{ErrorCode::not_found, "the film has no such subtitles as SRT, WebVTT or JSON"};
  }
  const auto ticks = std::max<std::int64_t>(in.number("ticks").value_or(0), 0);
  const home::Rendition rendition{.format = is_srt ? RenditionFormat::srt : RenditionFormat::webvtt,
                                  .subtitle = *track,
                                  .start_ms = static_cast<std::uint64_t>(ticks) / ticks_per_ms};
  if (is_json) {
    co_return co_await send_track_events(call, rendition);
  }
  co_return co_await send_bytes(call, call.item.id, rendition);
}

/// The id of an album or a series must not open what is in it.
Task<Answer> send_if_playable(Call& call, Task<Answer> (*send)(Call&)) {
  if (!is_playable(call.item)) {
    co_return Error{ErrorCode::item_unknown, ""};
  }
  co_return co_await send(call);
}

/// A route for songs and films.
Route for_file(std::string_view pattern, Task<Answer> (*send)(Call&)) {
  return {pattern, [send](Call& call) { return send_if_playable(call, send); }, Needs::item_id};
}

}  // namespace

Routes media_routes() {
  return {
      {"GET Items/{id}/PlaybackInfo", send_playback_info},
      {"POST Items/{id}/PlaybackInfo", send_playback_info},
      {"GET Items/{id}/Images/{type}", send_picture, Needs::item_id},
      {"GET Items/{id}/Images/{type}/{index}", send_picture, Needs::item_id},
      for_file("GET Items/{id}/File", send_original),
      for_file("GET Items/{id}/Download", send_download),
      for_file("GET Videos/{id}/stream", send_original),
      for_file("GET Videos/{id}/stream.{container}", send_original),
      for_file("GET Videos/{id}/master.m3u8", send_master_playlist),
      for_file("GET Videos/{id}/Rendition/{file}", send_rendition),
      for_file("GET Videos/{id}/{mediaSourceId}/Subtitles/{index}/Stream.{format}", send_subtitles),
      for_file("GET Videos/{id}/{mediaSourceId}/Subtitles/{index}/{ticks}/Stream.{format}",
               send_subtitles),
      for_file("GET Audio/{id}/stream", send_song),
      for_file("GET Audio/{id}/stream.{container}", send_song),
      for_file("GET Audio/{id}/universal", send_song),
      for_file("GET Audio/{id}/Rendition/{file}", send_rendition),
  };
}

}  // namespace hearth::jellyfin
