#include "nodes/home/api/item_json.hpp"

#include "actors/access/hidden_place.hpp"
#include "messages/base/text.hpp"
#include "messages/home/personal_messages.hpp"
#include "messages/home/views.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/api/film_json.hpp"
#include "nodes/home/api/json_room.hpp"
#include "nodes/home/api/music_json.hpp"
#include "nodes/home/api/playback_route.hpp"
#include "nodes/home/media/archive_files.hpp"
#include "nodes/home/media/progress_rule.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <array>
#include <ctime>
#include <fmt/chrono.h>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <string_view>

namespace hearth::gateway {

namespace {

using Json = nlohmann::ordered_json;

std::string_view name_of(home::ScanState state) {
  return state == home::ScanState::scanning ? "scanning" : "idle";
}

Json progress_json(const home::ScanProgress& progress) {
  return {{"state", name_of(progress.state)}, {"done", progress.done}, {"total", progress.total}};
}

void add_text(Json& json, const char* name, const std::string& text) {
  if (!text.empty()) {
    json[name] = text;
  }
}

void add_number(Json& json, const char* name, std::uint64_t number) {
  if (number != 0) {
    json[name] = number;
  }
}

std::string url(const MediaUrls& urls, const MediaName& name, std::string_view extension) {
  const bool art = name.part == home::StreamPart::art;
  const auto capability =
      urls.capability.empty() ? urls.capabilities.make(name, urls.now) : urls.capability;
  return fmt::format("{}/{}/{}/{}/{}{}{}", urls.origin, art ? "art" : "media", capability,
                     to_text(name.home), to_text(name.item), extension.empty() ? "" : ".",
                     percent_encoded(extension, {}, HexCase::lower));
}

void add_details(Json& json, const home::ItemDetails& details) {
  add_text(json, "albumArtist", details.album_artist);
  add_text(json, "genre", details.genre);
  add_text(json, "composer", details.tag("composer"));
  add_text(json, "audioCodec", details.audio_codec);
  add_text(json, "videoCodec", details.video_codec);
  add_number(json, "disc", details.disc);
  add_number(json, "year", details.year);
  add_number(json, "bitrateKbps", details.bitrate_kbps);
  add_number(json, "sampleRateHz", details.sample_rate_hz);
  add_number(json, "channels", details.channels);
  add_number(json, "bitDepth", details.bit_depth);
  for (const auto& [name, value] : details.tags) {
    if (name != home::withheld_tag) {
      json["tags"][name] = value;
    }
  }
  if (details.is_compilation) {
    json["compilation"] = true;
  }
  if (details.utc_offset_min != 0) {
    json["takenOffsetMinutes"] = details.utc_offset_min;
  }
}

void add_context(Json& json, const home::Item& item) {
  const auto& context = item.context;
  const auto add_id = [&json](const char* name, const ItemId& id) {
    add_text(json, name, id.is_zero() ? "" : to_text(id));
  };
  const auto add_time = [&json](const char* name, std::int64_t unix_ms) {
    add_text(json, name, unix_ms == 0 ? "" : time_text(unix_ms));
  };
  if (item.kind == home::ItemKind::container && item.collection != home::Collection::folder) {
    json["collection"] = collection_names.at(static_cast<std::size_t>(item.collection));
  }
  if (context.is_unavailable) {
    json["available"] = false;
  }
  if (context.is_missing) {
    json["missing"] = true;
  }
  if (item.id == home::view_id(home::View::queue)) {
    json["index"] = context.queue_index;
  }
  add_text(json, "fileName", context.file_name);
  add_id("albumId", context.album);
  add_id("artistId", context.artist);
  add_number(json, "childCount", context.child_count);
  add_time("favouriteAt", context.marks.favourite_at_ms);
  add_number(json, "playCount", context.marks.play_count);
  add_time("playedAt", context.marks.played_at_ms);
  add_number(json, "positionMs", context.marks.position_ms);
  const auto rule = media::progress_rule(item);
  add_number(json, "resumeFromMs",
             static_cast<std::uint64_t>(rule.resume_from.value_or(Millis{}).count()));
  add_number(json, "playedFromMs",
             static_cast<std::uint64_t>(rule.played_from.value_or(Millis{}).count()));
  add_number(json, "rating", context.marks.rating);
  if (context.marks.is_hidden) {
    json["hiddenFromNextUp"] = true;
  }
  if (context.languages != home::Languages{}) {
    json["languages"] = languages_json(context.languages);
  }
}

void add_playlist(Json& json, const home::Item& item) {
  const auto& facts = item.context.playlist;
  add_text(json, "comment", facts.comment);
  add_text(json, "problem", facts.problem);
  add_number(json, "missingCount", facts.missing_count);
  if (item.collection == home::Collection::playlist && facts.changed_at_ms != 0) {
    json["revision"] = home::revision_of(facts);
  }
  if (!facts.rules.empty()) {
    json["rules"] = input::json_or_null<Json>(facts.rules);
  }
  if (item.collection == home::Collection::playlist && item.details.tag("media") == "photos") {
    json["photoAlbum"] = true;
  }
  if (facts.is_shared) {
    json["shared"] = true;
  }
  if (facts.is_foreign) {
    json["sharedBy"] = facts.author;
  }
}

void add_film(Json& json, const home::Item& item, const MediaUrls& urls) {
  constexpr std::array role_names{"", "film", "episode", "extra", "clip", "motion"};
  const auto& facts = item.details.film;
  const auto& context = item.context.film;
  add_text(json, "role", role_names.at(static_cast<std::size_t>(facts.role)));
  add_text(json, "plot", facts.plot);
  add_text(json, "edition", facts.edition);
  add_text(json, "series", facts.series);
  if (facts.role == home::VideoRole::episode || item.collection == home::Collection::season) {
    json["season"] = facts.season;
  }
  add_number(json, "episode", facts.episode);
  add_number(json, "lastEpisode", facts.last_episode);
  if (context.episode_count != 0) {
    json["episodeCount"] = context.episode_count;
    json["unwatchedCount"] =
        context.episode_count - std::min(context.progress.watched_count, context.episode_count);
  }
  const auto& next = context.next.is_zero() ? context.progress.up_next : context.next;
  for (const auto& [name, id] : {std::pair("seriesId", context.series),
                                 {"seasonId", context.season},
                                 {"nextId", next},
                                 {"motionId", context.motion}}) {
    add_text(json, name, id.is_zero() ? "" : to_text(id));
  }
  for (const auto& [name, id] :
       {std::pair("posterUrl", context.poster), {"backdropUrl", context.backdrop}}) {
    if (!id.is_zero()) {
      json[name] = url(urls, {urls.home, id, home::StreamPart::art}, "") + "/thumbnail.jpg";
    }
  }
}

void add_renditions(Json& json, const home::Item& item, const MediaUrls& urls) {
  if (!item.context.picture.is_zero()) {
    json["thumbnailUrl"] =
        url(urls, {urls.home, item.context.picture, home::StreamPart::art}, "") + "/thumbnail.jpg";
  }
  if (media::has_archive(item)) {
    json["zipUrl"] = url(urls, {urls.home, item.id, home::StreamPart::media}, "") + "/archive.zip";
  }
  // An imported entry that is missing may name no file.
  if (item.context.file_name.empty() ||
      (item.kind != home::ItemKind::audio && item.kind != home::ItemKind::video)) {
    return;
  }
  const auto base = urls.renditions_url(item);
  json["transcodeUrl"] = base + "/stream";
  if (item.details.has_lyrics) {
    json["lyricsUrl"] = base + "/lyrics.json";
  }
  if (item.kind == home::ItemKind::video && item.duration_ms != 0) {
    json["hlsUrl"] = base + "/index.m3u8";
  }
  add_tracks(json, item.details, base);
}

}  // namespace

std::string MediaUrls::media_url(const home::Item& item) const {
  return url(*this, {home, item.id, home::StreamPart::media}, item.extension);
}

std::string MediaUrls::renditions_url(const home::Item& item) const {
  return url(*this, {home, item.id, home::StreamPart::media}, "");
}

std::string MediaUrls::art_url(const home::Item& item) const {
  return url(*this, {home, item.id, home::StreamPart::art}, item.art_extension);
}

Json homes_json(const client::HomesView& view) {
  Json own = Json::array();
  Json shared = Json::array();
  for (const auto& home : view.homes) {
    Json shown{{"id", to_text(home.home)},
               {"name", home.name},
               {"online", home.online},
               {"scan", progress_json(home.scan)}};
    if (home.owner.is_zero()) {
      add_number(shown, "accountEvents", home.account_sequence);
      own.push_back(std::move(shown));
    } else {
      shown["owner"] = {{"account", to_text(home.owner)}, {"name", home.owner_name}};
      shared.push_back(std::move(shown));
    }
  }
  own.insert(own.end(), shared.begin(), shared.end());  // own ones first
  return {{"homes", std::move(own)}};
}

Json views_json() {
  Json views = Json::array();
  for (const auto& each : home::view_names) {
    views.push_back(
        {{"name", each.name}, {"id", to_text(home::view_id(each.view))}, {"title", each.title}});
  }
  return {{"views", std::move(views)}};
}

Json item_json(const home::Item& item, const MediaUrls& urls) {
  const bool container = item.kind == home::ItemKind::container;
  auto json = object_with_room(48);
  json["id"] = to_text(item.id);
  if (!item.parent.is_zero()) {
    json["parent"] = to_text(item.parent);
  }
  json["kind"] = kind_names.at(static_cast<std::size_t>(item.kind));
  json["title"] = item.title;
  add_text(json, "artist", item.artist);
  add_text(json, "album", item.album);
  add_number(json, "track", item.track);
  add_number(json, "durationMs", item.duration_ms);
  add_number(json, "width", item.width);
  add_number(json, "height", item.height);
  if (item.taken_at_s) {
    json["takenAt"] = time_text(*item.taken_at_s * 1000);
  }
  const bool has_original = !container && !home::is_withheld(item);
  if (has_original) {
    json["size"] = item.size;
  }
  add_text(json, "mime", item.mime);
  if (item.added_at_ms != 0) {
    json["addedAt"] = time_text(item.added_at_ms);
  }
  if (has_original) {
    json["mediaUrl"] = urls.media_url(item);
  } else if (item.kind == home::ItemKind::image) {
    json["mediaUrl"] = fmt::format("{}/thumbnail.jpg?size={}", urls.renditions_url(item),
                                   media::rendered_side_max);
  }
  if (!item.art_extension.empty()) {
    json["artUrl"] = urls.art_url(item);
  }
  add_details(json, item.details);
  add_music_fields(json, item);
  add_chapters(json, item);
  add_film_fields(json, item);
  add_context(json, item);
  add_playlist(json, item);
  add_film(json, item, urls);
  add_renditions(json, item, urls);
  add_text(json, "cardId", item.card.is_zero() ? "" : to_text(item.card));
  for (const auto& part : item.parts) {
    json["parts"].push_back({{"id", to_text(part.id)}, {"durationMs", part.duration_ms}});
  }
  for (auto version : item.versions) {
    version.context.marks = {};  // Those of the film are the ones that count.
    json["versions"].push_back(item_json(version, urls));
  }
  return json;
}

Json languages_json(const home::Languages& languages) {
  Json json = Json::object();
  add_text(json, "sound", languages.sound);
  add_text(json, "subtitles", languages.subtitles);
  return json;
}

Json page_json(const home::ItemsPage& page, const MediaUrls& urls) {
  Json items = Json::array();
  for (const auto& item : page.items) {
    items.push_back(item_json(item, urls));
  }
  auto json = object_with_room(4);
  json["items"] = std::move(items);
  add_text(json, "next", page.next);
  return json;
}

Json scan_json(const home::ScanShown& shown) {
  auto json = progress_json(shown.progress);
  json["run"] = shown.run;
  json["finished"] = shown.finished;
  json["added"] = shown.added;
  json["changed"] = shown.changed;
  json["removed"] = shown.removed;
  json["problems"] = Json::array();
  for (const auto& problem : shown.problems) {
    json["problems"].push_back({{"path", path_text(problem.path)}, {"reason", problem.reason}});
    add_text(json["problems"].back(), "detail", problem.detail);
  }
  json["problemsLeftOut"] = shown.problems_left_out;
  for (const auto& skipped : shown.skipped) {
    json["skipped"].push_back({{"reason", skipped.reason}, {"count", skipped.count}});
  }
  for (const auto& folder : shown.missing) {
    json["missing"].push_back(
        {{"path", folder.path}, {"reason", folder.reason}, {"items", folder.items}});
  }
  return json;
}

std::string time_text(std::int64_t unix_ms) {
  const auto ms = ((unix_ms % 1000) + 1000) % 1000;
  const auto fraction = ms == 0 ? std::string{} : fmt::format(".{:03}", ms);
  return fmt::format("{:%FT%T}{}Z", fmt::gmtime((unix_ms - ms) / 1000), fraction);
}

}  // namespace hearth::gateway
