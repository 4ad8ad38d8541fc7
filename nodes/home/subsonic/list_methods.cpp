// Album lists, song lists, stars and search.

#include "actors/library/entries/tag_values.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/text.hpp"
#include "messages/home/views.hpp"
#include "nodes/common/http/text.hpp"
#include "nodes/home/subsonic/entities.hpp"
#include "nodes/home/subsonic/methods.hpp"
#include "nodes/home/subsonic/selection.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <functional>
#include <map>
#include <utility>

namespace hearth::subsonic {

namespace {

using home::View;
using home::view_id;

/// The specification's limit for album and song lists.
constexpr std::uint32_t list_size_max = 500;

/// Audiobooks are drawn only from a genre or a music folder that the app has named.
Task<std::vector<home::Item>> draw_items(Call& call, const Listing& listing, YearRange years,
                                         std::uint32_t count) {
  const auto spans = co_await find_years(call, listing, years);
  co_return co_await read_random(call, listing, spans, count,
                                 !listing.subject.is_zero() || !call.music_folders().empty());
}

Span window_of(Parameters& parameters, std::string_view count_name) {
  return {parameters.number("offset", 0),
          std::min(parameters.number(count_name, 10), list_size_max)};
}

Task<Answer> get_album_list(Call& call, std::string_view name, Describe describe) {
  const std::map<std::string_view, View> views{
      {"alphabeticalbyname", View::albums}, {"newest", View::recent_albums},
      {"recent", View::played_albums},      {"frequent", View::most_played_albums},
      {"starred", View::favourite_albums},  {"highest", View::rated_albums}};
  auto& parameters = call.parameters();
  parameters.require("type");
  const auto type = ascii_lower(parameters.text("type"));
  const auto window = window_of(parameters, "size");
  const auto from_year = parameters.number("fromYear", 0);
  const auto to_year = parameters.number("toYear", 0);
  if (type == "byyear") {
    parameters.require("fromYear");
    parameters.require("toYear");
  } else if (type == "bygenre") {
    parameters.require("genre");
  }
  co_await call.check_parameters();
  Listing albums{view_id(View::albums)};
  Spans spans{window};
  if (const auto view = views.find(type); view != views.end()) {
    albums.parent = view_id(view->second);
  } else if (type == "alphabeticalbyartist") {
    albums.sort = {{home::SortField::artist}};
  } else if (type == "bygenre") {
    albums.parent =
        home::group_id(home::Collection::genre, http::trimmed(parameters.text("genre")));
  } else if (type == "byyear") {
    albums.sort = {{home::SortField::date, from_year > to_year}};
    const YearRange years{std::min(from_year, to_year), std::max(from_year, to_year)};
    spans = slice(co_await find_years(call, albums, years), window);
  } else if (type == "random") {
    auto drawn = call.list("album");
    for (const auto& album : co_await draw_items(call, albums, {}, window.count)) {
      drawn.add(describe(call.format(), album));
    }
    co_return call.ok(name, std::move(drawn));
  } else {
    co_return call.refuse(
        FailureCode::generic,
        "The type must be random, newest, highest, frequent, recent, alphabeticalByName, "
        "alphabeticalByArtist, starred, byYear or byGenre.");
  }
  co_return call.ok(name, co_await describe_list(call, albums, "album", describe, spans));
}

/// The tracks of the genre that the app has named, or else all tracks.
Listing tracks_of_genre(Parameters& parameters) {
  const auto genre = http::trimmed(parameters.text("genre"));
  return {.parent = view_id(View::tracks),
          .subject = genre.empty() ? ItemId{} : home::group_id(home::Collection::genre, genre)};
}

Task<Answer> get_random_songs(Call& call) {
  auto& parameters = call.parameters();
  auto tracks = tracks_of_genre(parameters);
  const YearRange years{parameters.number("fromYear", 0),
                        parameters.number("toYear", YearRange{}.last)};
  if (years != YearRange{}) {
    tracks.sort = {{home::SortField::date}};
  }
  const auto count = window_of(parameters, "size").count;
  co_await call.check_parameters();
  auto songs = call.list("song");
  for (const auto& song : co_await draw_items(call, tracks, years, count)) {
    songs.add(child_of(call.format(), song));
  }
  co_return call.ok("randomSongs", std::move(songs));
}

Task<Answer> get_songs_by_genre(Call& call) {
  call.parameters().require("genre");
  auto tracks = tracks_of_genre(call.parameters());
  tracks.sort = {{home::SortField::genre}, {home::SortField::date}};
  const Spans window{window_of(call.parameters(), "count")};
  co_await call.check_parameters();
  co_return call.ok("songsByGenre", co_await describe_list(call, tracks, "song", child_of, window));
}

/// MixedAnswer collects artists, albums and songs, for apps that browse by tags or by folders.
class MixedAnswer {
 public:
  MixedAnswer(const Call& call, bool by_tags) : call_(call), by_tags_(by_tags) {}

  void add(const home::Item& item) {
    const auto format = call_.format();
    if (is_playable(item)) {
      songs_.add(child_of(format, item));
    } else if (item.collection == home::Collection::artist) {
      artists_.add(by_tags_ ? artist_of(format, item) : index_entry_of(format, item));
    } else if (item.collection == home::Collection::album || (!by_tags_ && is_folder(item))) {
      albums_.add(by_tags_ ? album_of(format, item) : child_of(format, item));
    }
  }

  [[nodiscard]] Answer named(std::string_view name) && {
    auto body = call_.element();
    body.list(std::move(artists_)).list(std::move(albums_)).list(std::move(songs_));
    return call_.ok(name, std::move(body));
  }

 private:
  const Call& call_;
  bool by_tags_;
  ElementList artists_ = call_.list("artist");
  ElementList albums_ = call_.list("album");
  ElementList songs_ = call_.list("song");
};

Task<Answer> get_starred(Call& call, std::string_view name, bool by_tags) {
  MixedAnswer answer(call, by_tags);
  co_await read_list(call, {view_id(View::favourites)},
                     [&](const home::Item& item) { answer.add(item); });
  co_return std::move(answer).named(name);
}

/// To list everything, apps send nothing, two quotation marks or an asterisk.
std::string query_of(std::string_view text) {
  return std::string(text.find_first_not_of(" \t\"'*") == std::string_view::npos ? "" : text);
}

Task<Answer> search_library(Call& call, std::string_view name, bool by_tags) {
  auto& parameters = call.parameters();
  const auto window = [&parameters](const std::string& kind) {
    return Span{parameters.number(kind + "Offset", 0), parameters.number(kind + "Count", 20)};
  };
  const std::array parts{std::pair{View::artists, window("artist")},
                         std::pair{View::albums, window("album")},
                         std::pair{View::tracks, window("song")}};
  co_await call.check_parameters();
  const auto query = query_of(parameters.text("query"));
  MixedAnswer answer(call, by_tags);
  const auto add = [&](const home::Item& item) { answer.add(item); };
  co_await all<std::uint64_t>(parts.size(), [&](std::size_t index) {
    const auto& [view, span] = parts.at(index);
    return read_list(call, {view_id(view), {}, query}, add, {span});
  });
  co_return std::move(answer).named(name);
}

/// The oldest search. Its hits are not ranked, and each of its fields must contain its text.
Task<Answer> search_fields(Call& call) {
  auto& parameters = call.parameters();
  const Span window{parameters.number("offset", 0), parameters.number("count", 20)};
  const auto newer_than_ms = parameters.large_number("newerThan");
  co_await call.check_parameters();
  const auto folded = [&](auto name) { return home::fold_letters(parameters.text(name)); };
  const auto accepts = [newer_than_ms, artist = folded("artist"), album = folded("album"),
                        title = folded("title")](const home::Item& song) {
    const auto has = [](const std::string& field, const std::string& text) {
      return text.empty() || home::fold_letters(field).find(text) != std::string::npos;
    };
    return std::cmp_greater_equal(song.added_at_ms, newer_than_ms) && has(song.artist, artist) &&
           has(song.album, album) && has(song.title, title);
  };
  std::uint32_t hits = 0;
  auto matches = call.list("match");
  const auto words = fmt::format("{} {} {} {}", parameters.text("any"), parameters.text("artist"),
                                 parameters.text("album"), parameters.text("title"));
  const Listing songs{view_id(View::tracks), {{home::SortField::title}}, query_of(words)};
  co_await read_list(call, songs, [&](const home::Item& song) {
    if (accepts(song) && hits++ >= window.offset && matches.size() < window.count) {
      matches.add(child_of(call.format(), song));
    }
  });
  auto body = call.element();
  body.number("offset", window.offset).number("totalHits", hits).list(matches);
  co_return call.ok("searchResult", body);
}

}  // namespace

void add_list_methods(Methods& methods) {
  methods["getAlbumList"] = std::bind_back(get_album_list, "albumList", child_of);
  methods["getAlbumList2"] = std::bind_back(get_album_list, "albumList2", album_of);
  methods["getRandomSongs"] = get_random_songs;
  methods["getSongsByGenre"] = get_songs_by_genre;
  methods["getStarred"] = std::bind_back(get_starred, "starred", false);
  methods["getStarred2"] = std::bind_back(get_starred, "starred2", true);
  methods["search"] = search_fields;
  methods["search2"] = std::bind_back(search_library, "searchResult2", false);
  methods["search3"] = std::bind_back(search_library, "searchResult3", true);
}

}  // namespace hearth::subsonic
