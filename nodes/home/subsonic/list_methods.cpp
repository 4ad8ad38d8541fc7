// Album lists, song lists, stars and search.

#include "actors/library/entries/tag_values.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/text.hpp"
#include "messages/home/library_question.hpp"
#include "messages/home/views.hpp"
#include "nodes/common/http/text.hpp"
#include "nodes/home/subsonic/entities.hpp"
#include "nodes/home/subsonic/methods.hpp"
#include "nodes/home/subsonic/selection.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <memory>
#include <utility>

namespace hearth::subsonic {

namespace {

using home::View;
using home::view_id;

/// The specification's limit for album and song lists.
constexpr std::uint32_t list_size_max = 500;

/// ListAnswer collects an answer that consists of one list.
class ListAnswer : public std::enable_shared_from_this<ListAnswer> {
 public:
  ListAnswer(CallPtr call, std::string_view name, std::string_view member, Describe describe)
      : call_(std::move(call)), name_(name), members_(call_->list(member)), describe_(describe) {}

  [[nodiscard]] const CallPtr& call() const { return call_; }
  void add(const home::Item& item) { members_.add(describe_(call_->format(), item)); }
  void send() { call_->succeed(name_, call_->element().list(members_)); }

  void send_spans(const Listing& listing, const Spans& spans) {
    const auto self = shared_from_this();
    read_list(
        call_, listing, spans, [self](const home::Item& item) { self->add(item); },
        [self] { self->send(); });
  }

  void send_years(const Listing& listing, YearRange years, Span window) {
    find_years(call_, listing, years, [self = shared_from_this(), listing, window](auto& spans) {
      self->send_spans(listing, slice(spans, window));
    });
  }

  /// Audiobooks are drawn only from a genre or a music folder that the app has named.
  void send_random(const Listing& listing, YearRange years, std::uint32_t count) {
    const auto self = shared_from_this();
    const auto send_drawn = [self](const std::vector<home::Item>& items) {
      for (const auto& item : items) {
        self->add(item);
      }
      self->send();
    };
    const Draw draw{count, !listing.subject.is_zero() || !call_->music_folders().empty(),
                    send_drawn};
    find_years(call_, listing, years, [self, listing, draw](const auto& spans) {
      read_random(self->call_, listing, spans, draw);
    });
  }

 private:
  CallPtr call_;
  std::string_view name_;
  ElementList members_;
  Describe describe_;
};

using ListAnswerPtr = std::shared_ptr<ListAnswer>;

Span window_of(Parameters& parameters, std::string_view count_name) {
  return {parameters.number("offset", 0),
          std::min(parameters.number(count_name, 10), list_size_max)};
}

void get_album_list(const ListAnswerPtr& answer) {
  auto& parameters = answer->call()->parameters();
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
  if (!answer->call()->check_parameters()) {
    return;
  }
  const auto albums = view_id(View::albums);
  if (type == "alphabeticalbyname" || type == "newest") {
    answer->send_spans({type == "newest" ? view_id(View::recent_albums) : albums}, {window});
  } else if (type == "alphabeticalbyartist") {
    answer->send_spans({albums, {{home::SortField::artist}}}, {window});
  } else if (type == "bygenre") {
    const auto genre = http::trimmed(parameters.text("genre"));
    answer->send_spans({home::group_id(home::Collection::genre, genre)}, {window});
  } else if (type == "byyear") {
    const YearRange years{std::min(from_year, to_year), std::max(from_year, to_year)};
    answer->send_years({albums, {{home::SortField::date, from_year > to_year}}}, years, window);
  } else if (type == "random") {
    answer->send_random({albums}, {}, window.count);
  } else if (type == "recent") {
    answer->send_spans({view_id(View::played_albums)}, {window});
  } else if (type == "frequent") {
    answer->send_spans({view_id(View::most_played_albums)}, {window});
  } else if (type == "starred") {
    answer->send_spans({view_id(View::favourite_albums)}, {window});
  } else if (type == "highest") {
    answer->send_spans({view_id(View::rated_albums)}, {window});
  } else {
    answer->call()->fail(
        Failure{FailureCode::generic,
                "The type must be random, newest, highest, frequent, recent, alphabeticalByName, "
                "alphabeticalByArtist, starred, byYear or byGenre."});
  }
}

/// The tracks of the genre that the app has named, or else all tracks.
Listing tracks_of_genre(Parameters& parameters) {
  const auto genre = http::trimmed(parameters.text("genre"));
  return {.parent = view_id(View::tracks),
          .subject = genre.empty() ? ItemId{} : home::group_id(home::Collection::genre, genre)};
}

void get_random_songs(const CallPtr& call) {
  auto& parameters = call->parameters();
  auto tracks = tracks_of_genre(parameters);
  const YearRange years{parameters.number("fromYear", 0),
                        parameters.number("toYear", YearRange{}.last)};
  if (years != YearRange{}) {
    tracks.sort = {{home::SortField::date}};
  }
  const auto count = window_of(parameters, "size").count;
  if (call->check_parameters()) {
    std::make_shared<ListAnswer>(call, "randomSongs", "song", child_of)
        ->send_random(tracks, years, count);
  }
}

void get_songs_by_genre(const CallPtr& call) {
  call->parameters().require("genre");
  auto tracks = tracks_of_genre(call->parameters());
  tracks.sort = {{home::SortField::genre}, {home::SortField::date}};
  const auto window = window_of(call->parameters(), "count");
  if (call->check_parameters()) {
    std::make_shared<ListAnswer>(call, "songsByGenre", "song", child_of)
        ->send_spans(tracks, {window});
  }
}

/// MixedAnswer collects artists, albums and songs, for apps that browse by tags or by folders.
class MixedAnswer {
 public:
  MixedAnswer(CallPtr call, std::string_view name, bool by_tags)
      : call_(std::move(call)), name_(name), by_tags_(by_tags) {}

  void add(const home::Item& item) {
    const auto format = call_->format();
    if (is_playable(item)) {
      songs_.add(child_of(format, item));
    } else if (item.collection == home::Collection::artist) {
      artists_.add(by_tags_ ? artist_of(format, item) : index_entry_of(format, item));
    } else if (item.collection == home::Collection::album || (!by_tags_ && is_folder(item))) {
      albums_.add(by_tags_ ? album_of(format, item) : child_of(format, item));
    }
  }

  void send() {
    auto body = call_->element();
    body.list(std::move(artists_)).list(std::move(albums_)).list(std::move(songs_));
    call_->succeed(name_, std::move(body));
  }

 private:
  CallPtr call_;
  std::string_view name_;
  bool by_tags_;
  ElementList artists_ = call_->list("artist");
  ElementList albums_ = call_->list("album");
  ElementList songs_ = call_->list("song");
};

void get_starred(const CallPtr& call, std::string_view name, bool by_tags) {
  const auto answer = std::make_shared<MixedAnswer>(call, name, by_tags);
  read_list(
      call, {view_id(View::favourites)}, {Span{}},
      [answer](const home::Item& item) { answer->add(item); }, [answer] { answer->send(); });
}

/// To list everything, apps send nothing, two quotation marks or an asterisk.
std::string query_of(std::string_view text) {
  return std::string(text.find_first_not_of(" \t\"'*") == std::string_view::npos ? "" : text);
}

void search_library(const CallPtr& call, std::string_view name, bool by_tags) {
  auto& parameters = call->parameters();
  const auto window = [&parameters](const std::string& kind) {
    return Span{parameters.number(kind + "Offset", 0), parameters.number(kind + "Count", 20)};
  };
  const std::array parts{std::pair{View::artists, window("artist")},
                         std::pair{View::albums, window("album")},
                         std::pair{View::tracks, window("song")}};
  if (!call->check_parameters()) {
    return;
  }
  const auto query = query_of(parameters.text("query"));
  const auto answer = std::make_shared<MixedAnswer>(call, name, by_tags);
  const auto add = [answer](const home::Item& item) { answer->add(item); };
  const auto pending = std::make_shared<std::size_t>(parts.size());
  for (const auto& [view, span] : parts) {
    read_list(call, {view_id(view), {}, query}, {span}, add, [answer, pending] {
      if (--*pending == 0) {
        answer->send();
      }
    });
  }
}

/// The oldest search. Its hits are not ranked, and each of its fields must contain its text.
void search_fields(const CallPtr& call) {
  auto& parameters = call->parameters();
  const Span window{parameters.number("offset", 0), parameters.number("count", 20)};
  const auto newer_than_ms = parameters.large_number("newerThan");
  if (!call->check_parameters()) {
    return;
  }
  const auto folded = [&](auto name) { return home::fold_letters(parameters.text(name)); };
  const auto accepts = [newer_than_ms, artist = folded("artist"), album = folded("album"),
                        title = folded("title")](const home::Item& song) {
    const auto has = [](const std::string& field, const std::string& text) {
      return text.empty() || home::fold_letters(field).find(text) != std::string::npos;
    };
    return std::cmp_greater_equal(song.added_at_ms, newer_than_ms) && has(song.artist, artist) &&
           has(song.album, album) && has(song.title, title);
  };
  const auto hits = std::make_shared<std::uint32_t>(0);
  const auto matches = std::make_shared<ElementList>(call->list("match"));
  const auto add = [call, window, accepts, hits, matches](const home::Item& song) {
    if (accepts(song) && (*hits)++ >= window.offset && matches->size() < window.count) {
      matches->add(child_of(call->format(), song));
    }
  };
  const auto words = fmt::format("{} {} {} {}", parameters.text("any"), parameters.text("artist"),
                                 parameters.text("album"), parameters.text("title"));
  const Listing songs{view_id(View::tracks), {{home::SortField::title}}, query_of(words)};
  read_list(call, songs, {Span{}}, add, [call, window, hits, matches] {
    auto body = call->element();
    body.number("offset", window.offset).number("totalHits", *hits).list(*matches);
    call->succeed("searchResult", body);
  });
}

}  // namespace

void add_list_methods(Methods& methods) {
  methods["getAlbumList"] = [](const CallPtr& call) {
    get_album_list(std::make_shared<ListAnswer>(call, "albumList", "album", child_of));
  };
  methods["getAlbumList2"] = [](const CallPtr& call) {
    get_album_list(std::make_shared<ListAnswer>(call, "albumList2", "album", album_of));
  };
  methods["getRandomSongs"] = get_random_songs;
  methods["getSongsByGenre"] = get_songs_by_genre;
  methods["getStarred"] = [](const CallPtr& call) { get_starred(call, "starred", false); };
  methods["getStarred2"] = [](const CallPtr& call) { get_starred(call, "starred2", true); };
  methods["search"] = search_fields;
  methods["search2"] = [](const CallPtr& call) { search_library(call, "searchResult2", false); };
  methods["search3"] = [](const CallPtr& call) { search_library(call, "searchResult3", true); };
}

}  // namespace hearth::subsonic
