#include "nodes/home/scan/film_lookup.hpp"

#include "actors/library/entries/item_trace.hpp"
#include "actors/library/names/film_names.hpp"
#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/release_words.hpp"
#include "actors/library/names/stable_hash.hpp"
#include "actors/library/names/text_folding.hpp"
#include "actors/library/names/video_roles.hpp"
#include "messages/base/text.hpp"
#include "nodes/home/scan/descriptions.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <optional>
#include <utility>

namespace hearth::home {

namespace {

/// Plex, Jellyfin, Radarr and Sonarr write such ids into names.
std::string database_id_in(std::string_view name) {
  WorkIds ids;
  add_ids(display_name(name), ids);
  if (ids.tmdb != 0) {
    return std::to_string(ids.tmdb);
  }
  return ids.imdb == 0 ? "" : fmt::format("tt{:07}", ids.imdb);
}

/// The id in the name of a film's own folder, which may be above "CD1" or "BDMV/STREAM".
std::string id_of_folder(std::string_view directory, const std::string& title, bool is_alone) {
  for (; !directory.empty(); directory = split_path(directory).first, is_alone = false) {
    const auto name = split_path(directory).second;
    if (auto id = database_id_in(name);
        !id.empty() &&
        (is_alone || is_same_title(read_film_name(display_name(name)).title, title))) {
      return id;
    }
  }
  return {};
}

/// A walk opens no file, so this goes by the path alone. The probe has the last word.
std::optional<NamedVideo> name_by_path(const VideoPlace& place, const Descriptions& descriptions) {
  constexpr std::uint64_t two_hours_ms = 7'200'000;
  Item video;
  video.kind = ItemKind::video;
  video.duration_ms = two_hours_ms;
  const auto series = identify_video(
      {place.folder, place.path, descriptions.is_alone, descriptions.is_among_photos}, video);
  const auto& facts = video.details.film;
  const auto [directory, name] = split_path(place.path);
  NamedVideo named{place};
  if (facts.role == VideoRole::film) {
    const auto part = facts.part == 0 ? std::string::npos : video.title.rfind(", part ");
    named.query = {false, video.title.substr(0, part), video.details.year, database_id_in(name)};
    if (named.query.id.empty()) {
      named.query.id = id_of_folder(directory, named.query.title, descriptions.is_alone);
    }
  } else if (facts.role == VideoRole::episode) {
    named.query = series.title.empty() ? FilmQuery{true, facts.series, facts.series_year}
                                       : FilmQuery{true, series.title, series.year,
                                                   database_id_in(split_path(series.path).second)};
    named.episode = {facts.season, facts.episode, std::max(facts.episode, facts.last_episode)};
  }
  named.query.title = clean_text(named.query.title, limits::title_bytes_max);
  return named.query.title.empty() ? std::nullopt : std::optional(std::move(named));
}

std::uint32_t stamp_with(std::string_view text, std::uint32_t stamp) {
  return static_cast<std::uint32_t>(stable_hash(stable_hash(text, stamp), 0) >> 32U) | 1U;
}

}  // namespace

void add_kept_files(FilmLookup& lookup, const VideoPlace& place, const KnownFile* known,
                    Descriptions& descriptions) {
  if (!lookup.is_on() || std::ranges::any_of(descriptions.paths, is_series_nfo)) {
    return;
  }
  auto video = name_by_path(place, descriptions);
  if (!video) {
    return;
  }
  LookedUp found{&lookup, std::move(*video)};
  found.kept = lookup.find(found.video);
  found.stamp = stamp_with("wanted", descriptions.stamp);
  for (const auto& path : found.kept.nfos) {
    found.stamp = stamp_with(path, found.stamp);
    descriptions.paths.push_back(path);
  }
  for (const auto& [tag, path] : found.kept.pictures) {
    found.stamp = stamp_with(path, found.stamp);
  }
  // The stored stamp tells what the last probe decided, so a restart has to open no video.
  const bool is_unchanged = known != nullptr && known->disk.sidecars == found.stamp;
  if (is_unchanged) {
    lookup.want(found.video, found.kept);
  }
  descriptions.stamp = is_unchanged ? found.stamp : stamp_with("not wanted", descriptions.stamp);
  descriptions.looked_up = std::make_unique<LookedUp>(std::move(found));
}

}  // namespace hearth::home
