#include "nodes/home/jellyfin/item_dto.hpp"

#include "actors/library/entries/music_tags.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/names/named_ids.hpp"
#include "messages/home/selection.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/jellyfin/source_dto.hpp"
#include "nodes/home/media/film_versions.hpp"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>

namespace hearth::jellyfin {
namespace {

/// An ordered object copies all its members whenever it grows.
Json object_with_room(std::size_t members) {
  auto json = Json::object();
  json.get_ref<Json::object_t&>().reserve(members);
  return json;
}

template <class Value>
void add_known(Json& json, const char* name, const Value& value) {
  if (value != Value{}) {
    json[name] = value;
  }
}

void add_id(Json& json, const char* name, const App& app, const ItemId& id) {
  if (!id.is_zero()) {
    json[name] = app.sealed(id);
  }
}

bool is_music(const home::Item& item) {
  return item.kind == home::ItemKind::audio || item.collection == home::Collection::album;
}

/// Of a film with several cuts, that of the one in which its place lies.
std::uint64_t length_ms_of(const home::Item& item) {
  const auto cut =
      std::ranges::find(item.versions, media::version_to_resume(item), &home::Item::id);
  return cut == item.versions.end() ? item.duration_ms : cut->duration_ms;
}

void add_pictures(const App& app, const home::Item& item, Json& json) {
  const auto& film = item.context.film;
  if (const auto primary = picture_of(item, "primary"); !primary.is_zero()) {
    const bool is_poster = primary == film.poster;
    const bool is_frame = item.kind == home::ItemKind::video || film.episode_count != 0;
    json["ImageTags"]["Primary"] = picture_tag(item, primary);
    json["PrimaryImageAspectRatio"] = is_poster ? 0.6667 : (is_frame ? 1.7778 : 1.0);
  }
  if (!film.series.is_zero()) {
    add_known(json, "SeriesPrimaryImageTag", picture_tag(item, film.poster));
  }
  if (!film.backdrop.is_zero()) {
    json[film.series.is_zero() ? "BackdropImageTags" : "ParentBackdropImageTags"].push_back(
        picture_tag(item, film.backdrop));
    add_id(json, "ParentBackdropItemId", app, film.series);
  }
}

void add_film_facts(const App& app, const home::Item& item, Json& json) {
  const auto& facts = item.details.film;
  const auto& context = item.context.film;
  add_known(json, "Overview", facts.plot);
  const auto [year, month, day] = home::tagged_date(item.details, "releasedate");
  // Apps reject a whole answer for one date that does not exist.
  if (const auto date = std::chrono::year(static_cast<int>(year)) / std::chrono::month(month) /
                        std::chrono::day(day);
      date.ok()) {
    json["PremiereDate"] = fmt::format("{:04}-{:02}-{:02}T00:00:00.0000000Z", year, month, day);
  }
  add_known(json, "OfficialRating", facts.credits.age_rating);
  add_known(json, "CommunityRating", static_cast<double>(home::rating_percent(facts.credits)) / 10);
  add_known(json["ProviderIds"], "Tmdb", facts.credits.tmdb_id);
  add_known(json["ProviderIds"], "Imdb", facts.credits.imdb_id);
  add_known(json, "SeriesName", facts.series);
  add_known(json, "RecursiveItemCount", context.episode_count);
  add_known(json, "MediaSourceCount", item.versions.size());
  add_id(json, "SeriesId", app, context.series);
  add_id(json, "SeasonId", app, context.season);
  if (item.collection == home::Collection::season) {
    json["IndexNumber"] = facts.season;
    add_id(json, "ParentId", app, context.series);
  } else if (facts.role == home::VideoRole::episode) {
    json["ParentIndexNumber"] = facts.season;
    json["SeasonName"] = facts.season == 0 ? "Specials" : fmt::format("Season {}", facts.season);
    add_known(json, "IndexNumber", facts.episode);
    add_known(json, "IndexNumberEnd", facts.last_episode);
    add_id(json, "ParentId", app, context.season);
  } else if (!context.next.is_zero()) {
    json["PartCount"] = 2;
  }
}

void add_music_facts(const App& app, const home::Item& item, Json& json) {
  const auto& context = item.context;
  const auto& album_artist = context.album_artist.empty() ? item.artist : context.album_artist;
  auto artists = Json::array();
  if (!context.artist.is_zero()) {
    artists.push_back(
        {{"Name", home::main_artist(item.artist)}, {"Id", app.sealed(context.artist)}});
  }
  json["Artists"] = home::artists_in(item.artist);
  json["ArtistItems"] = artists;
  json["AlbumArtist"] = album_artist;
  json["AlbumArtists"] = album_artist == item.artist ? artists : Json::array();
  if (item.kind == home::ItemKind::audio) {
    json["Album"] = context.album_title;
    add_id(json, "AlbumId", app, context.album);
    add_id(json, "ParentId", app, context.album);
    add_known(json, "AlbumPrimaryImageTag", picture_tag(item, context.picture));
    add_known(json, "IndexNumber", item.track);
    add_known(json, "ParentIndexNumber", item.details.disc);
  }
}

void add_parts(const App& app, const home::Item& item, const Parts& parts, Json& json) {
  if (parts.people) {
    auto& people = json["People"] = Json::array();
    for (const auto& [name, role] : people_of(item)) {
      const bool acts = people.size() < item.details.film.credits.cast.size();
      people.push_back({{"Id", app.sealed(home::person_id(name))},
                        {"Name", name},
                        {"Role", role},
                        {"Type", acts ? "Actor" : "Director"}});
    }
    for (const auto* name : {"Studios", "Taglines", "Tags", "RemoteTrailers", "GenreItems"}) {
      json[name] = Json::array();
    }
    for (const auto name : home::genres_in(item.details.genre)) {
      json["GenreItems"].push_back(
          {{"Name", name}, {"Id", app.sealed(genre_id(name, is_music(item)))}});
    }
  }
  if (parts.chapters) {
    auto& chapters = json["Chapters"] = Json::array();
    for (const auto& chapter : item.details.chapters) {
      chapters.push_back({{"Name", chapter.title},
                          {"StartPositionTicks", chapter.start_ms * ticks_per_ms},
                          {"ImageDateModified", date_text(0)}});
    }
  }
  if (item.kind != home::ItemKind::container && (parts.sources || parts.streams)) {
    auto sources = Json::array();
    for (const auto& version : versions_of(item, media::version_to_resume(item))) {
      // A player without menus gets the tracks in the person's languages.
      auto plan = media::plan_playback(version, {.chooses_tracks = false});
      plan.method = media::PlaybackMethod::original;
      sources.push_back(source_dto(app, version, {}, plan));
    }
    if (parts.streams) {
      json["MediaStreams"] = sources.front()["MediaStreams"];
    }
    if (parts.sources) {
      json["MediaSources"] = std::move(sources);
    }
  }
}

}  // namespace

const Library* library_with(const ItemId& id) {
  const auto* found = std::ranges::find(
      libraries, id, [](const Library& each) { return home::view_id(each.view); });
  return found == libraries.end() ? nullptr : found;
}

Parts Parts::named(const Words& fields) {
  return {has_word(fields, "mediasources"), has_word(fields, "mediastreams"),
          has_word(fields, "people"), has_word(fields, "chapters")};
}

std::string_view type_of(const home::Item& item) {
  // In the order of `home::VideoRole`, and of `home::Collection`.
  constexpr std::array videos{"Movie", "Movie", "Episode", "Video", "Video", ""};
  constexpr std::array containers{"", "",         "MusicArtist", "MusicAlbum", "MusicGenre",
                                  "", "Playlist", "Playlist",    "Series",     "Season"};
  if (item.kind == home::ItemKind::video) {
    return videos.at(static_cast<std::size_t>(item.details.film.role));
  }
  if (item.collection == home::Collection::playlist && item.details.tag("media") == "photos") {
    return "";
  }
  return item.kind == home::ItemKind::audio
             ? "Audio"
             : containers.at(static_cast<std::size_t>(item.collection));
}

std::string_view media_type_of(const home::Item& item) {
  if (item.kind == home::ItemKind::video) {
    return "Video";
  }
  return item.kind == home::ItemKind::audio || type_of(item) == "Playlist" ? "Audio" : "Unknown";
}

bool is_played(const home::Item& item) {
  const auto& film = item.context.film;
  return film.episode_count != 0 ? film.progress.watched_count >= film.episode_count
                                 : item.context.marks.play_count != 0;
}

ItemId picture_of(const home::Item& item, std::string_view type) {
  const auto& film = item.context.film;
  if (type == "primary") {
    return film.poster.is_zero() || type_of(item) == "Episode" ? item.context.picture : film.poster;
  }
  return type == "backdrop" ? film.backdrop : ItemId{};
}

std::string picture_tag(const home::Item& item, const ItemId& picture) {
  const auto& context = item.context;
  const auto of_film =
      picture == context.film.poster ? context.film.poster_stamp : context.film.backdrop_stamp;
  return picture.is_zero()
             ? ""
             : fmt::format("{}{:04x}", to_hex(picture.view().first(4)),
                           picture == context.picture ? context.picture_stamp : of_film);
}

ItemId genre_id(std::string_view name, bool is_of_music) {
  return is_of_music ? home::group_id(home::Collection::genre, name) : home::film_genre_id(name);
}

bool is_only_named(const ItemId& id) {
  return home::person_ids.number_in(id) || home::film_genre_ids.number_in(id) ||
         home::year_ids.number_in(id);
}

std::string creation_key(const ItemId& playlist) {
  return "created " + to_text(playlist);
}

bool may_delete(const App& app, const home::Item& item) {
  return item.collection == home::Collection::playlist &&
         app.store.get(creation_key(item.id)) == true;
}

const char* tile_type(const home::Item& item) {
  return picture_of(item, "backdrop").is_zero() ? "primary" : "backdrop";
}

std::vector<home::CastMember> people_of(const home::Item& item) {
  auto people = item.details.film.credits.cast;
  for (const auto name : home::split_tag(item.details.film.credits.directors, {";"})) {
    people.push_back({std::string(name)});
  }
  return people;
}

/// Swiftfin's decoder insists on fractions of a second.
std::string date_text(std::int64_t unix_ms) {
  auto text = time_text(WallTime(Millis(unix_ms)));
  return text.insert(text.size() - 1, ".0000000");
}

Json named_dto(const App& app, const ItemId& id, std::string_view name, std::string_view type) {
  auto json = object_with_room(48);
  json["Id"] = app.sealed(id);
  json["ServerId"] = app.server_id;
  json["Name"] = name;
  json["Type"] = type;
  json["MediaType"] = "Unknown";
  json["LocationType"] = "FileSystem";
  json["ImageTags"] = Json::object();
  json["BackdropImageTags"] = Json::array();
  return json;
}

Json library_dto(const App& app, const Library& library, std::size_t total,
                 const home::Item& pictured) {
  home::Item view;
  view.id = home::view_id(library.view);
  auto json = named_dto(app, view.id, library.name, "CollectionFolder");
  json["CollectionType"] = library.collection_type;
  json["DisplayPreferencesId"] = library.collection_type;  // Android TV crashes without one.
  json["IsFolder"] = true;
  json["ChildCount"] = total;
  add_known(json["ImageTags"], "Primary",
            picture_tag(pictured, picture_of(pictured, tile_type(pictured))));
  json["UserData"] = user_data_dto(app, view);
  return json;
}

Json user_data_dto(const App& app, const home::Item& item) {
  const auto& marks = item.context.marks;
  const auto& film = item.context.film;
  const auto id = app.sealed(item.id);
  auto json = object_with_room(9);
  json["Key"] = id;
  json["ItemId"] = id;
  json["PlaybackPositionTicks"] = marks.position_ms * ticks_per_ms;
  json["PlayCount"] = std::min<std::uint32_t>(marks.play_count, INT32_MAX);
  json["IsFavorite"] = marks.favourite_at_ms != 0;
  json["Played"] = is_played(item);
  if (marks.played_at_ms != 0) {
    json["LastPlayedDate"] = date_text(marks.played_at_ms);
  }
  if (film.episode_count != 0) {
    json["UnplayedItemCount"] =
        film.episode_count - std::min(film.episode_count, film.progress.watched_count);
  } else if (const auto length_ms = length_ms_of(item); marks.position_ms != 0 && length_ms != 0) {
    json["PlayedPercentage"] =
        100.0 * static_cast<double>(marks.position_ms) / static_cast<double>(length_ms);
  }
  return json;
}

Json item_dto(const App& app, const home::Item& item, const Parts& parts) {
  const bool is_folder = item.kind == home::ItemKind::container;
  auto json = named_dto(app, item.id, item.title, type_of(item).empty() ? "Folder" : type_of(item));
  json["MediaType"] = media_type_of(item);
  json["IsFolder"] = is_folder;
  json["SortName"] = home::sort_name_of(item);
  json["DateCreated"] = date_text(item.added_at_ms);
  json["PlayAccess"] = "Full";
  json["Genres"] = home::genres_in(item.details.genre);
  json["ProviderIds"] = Json::object();
  json["UserData"] = user_data_dto(app, item);
  add_known(json, "ProductionYear", item.details.year);
  add_known(json, "RunTimeTicks", length_ms_of(item) * ticks_per_ms);
  if (is_folder) {
    json["ChildCount"] = item.context.child_count;
    json["DisplayPreferencesId"] = type_of(item);
    add_known(json, "CanDelete", may_delete(app, item));
  } else {
    json["Container"] = container_name(item);
    json["CanDownload"] = true;
  }
  if (is_music(item)) {
    add_music_facts(app, item, json);
  } else {
    add_film_facts(app, item, json);
  }
  add_pictures(app, item, json);
  add_parts(app, item, parts, json);
  return json;
}

Json page_dto(const Json& items) {
  return {{"Items", items}, {"TotalRecordCount", items.size()}, {"StartIndex", 0}};
}

}  // namespace hearth::jellyfin
