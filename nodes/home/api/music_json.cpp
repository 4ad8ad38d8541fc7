#include "nodes/home/api/music_json.hpp"

#include "actors/library/entries/music_tags.hpp"
#include "nodes/home/api/json_room.hpp"

#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::gateway {

namespace {

nlohmann::ordered_json credit_json(const home::ArtistCredit& credit) {
  auto json = object_with_room(4);
  if (!credit.id.is_zero()) {
    json["id"] = to_text(credit.id);
  }
  json["name"] = credit.name;
  json["role"] = home::role_name(credit.role);
  if (!credit.instrument.empty()) {
    json["instrument"] = credit.instrument;
  }
  return json;
}

void add_replay_gain_json(nlohmann::ordered_json& json, const home::ReplayGain& gain) {
  for (const auto& [name, value] :
       {std::pair{"trackGain", gain.track_gain_db}, std::pair{"albumGain", gain.album_gain_db},
        std::pair{"trackPeak", gain.track_peak}, std::pair{"albumPeak", gain.album_peak}}) {
    if (value) {
      json["replayGain"][name] = *value;
    }
  }
}

}  // namespace

void add_music_fields(nlohmann::ordered_json& json, const home::Item& item) {
  if (item.kind != home::ItemKind::audio && item.collection != home::Collection::album &&
      item.collection != home::Collection::artist) {
    return;
  }
  for (const auto& credit : home::credits_of(item)) {
    json["artists"].push_back(credit_json(credit));
  }
  for (const auto role : home::role_names(item.context.roles)) {
    json["roles"].push_back(role);
  }
  if (const auto name = home::sort_name_of(item); name != item.title) {
    json["sortName"] = name;
  }
  if (const auto& title = item.context.album_title; !title.empty() && title != item.album) {
    json["albumTitle"] = title;
  }
  for (const auto& disc : item.context.discs) {
    auto& shown = json["discs"].emplace_back();
    shown["number"] = disc.number;
    if (!disc.title.empty()) {
      shown["title"] = disc.title;
    }
  }
  add_replay_gain_json(json, home::replay_gain_of(item.details));
  if (item.details.is_audiobook) {
    json["audiobook"] = true;
  }
}

nlohmann::ordered_json lyrics_json(const media::Lyrics& lyrics) {
  nlohmann::ordered_json json{{"timed", lyrics.is_timed}};
  if (!lyrics.language.empty()) {
    json["language"] = lyrics.language;
  }
  auto& lines = json["lines"] = nlohmann::ordered_json::array();
  for (const auto& line : lyrics.lines) {
    auto& shown = lines.emplace_back();
    if (lyrics.is_timed) {
      shown["startMs"] = line.start_ms;
    }
    shown["text"] = line.text;
  }
  return json;
}

}  // namespace hearth::gateway
