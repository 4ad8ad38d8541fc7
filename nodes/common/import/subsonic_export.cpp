#include "nodes/common/import/subsonic_export.hpp"

#include "messages/base/names.hpp"
#include "messages/base/text.hpp"
#include "messages/home/item_details.hpp"
#include "messages/seal/md5.hpp"
#include "messages/seal/random.hpp"
#include "nodes/common/import/playlist_parts.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/common/support/text/tolerant_json.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <sstream>
#include <utility>
#include <vector>

namespace hearth::moving {

namespace {

using ServerJson = nlohmann::ordered_json;
using tolerant::amount_in;
using tolerant::member_of;
using tolerant::text_or_digits_in;

constexpr Millis export_part_budget{25'000};
/// A part asks for no further album or playlist after this time.
constexpr Millis export_part_goal{3000};
constexpr std::size_t export_answer_bytes_max = std::size_t{32} << 20U;
constexpr std::uint64_t export_page_size = 500;
/// Ends the walk through a server whose lists never end.
constexpr std::uint64_t export_offset_max = 2'000'000;

enum ExportStage : std::uint8_t { greeting, songs, albums, folders, artists, playlists, finished };

struct ExportCursor {
  unsigned stage = greeting;
  std::uint64_t offset = 0;
  std::size_t last_page = 0;    ///< A hash of its first id, to notice that offsets are ignored.
  bool sends_password = false;  ///< The server takes no tokens.
  bool has_songs = false;       ///< A search has listed them, so albums need not be opened.
  bool has_plays = false;
};

/// Old servers write a list of one element as that element.
ServerJson server_list(const ServerJson& answer, const char* holder, const char* name) {
  const auto& list = member_of(member_of(answer, holder), name);
  return list.is_array()    ? list
         : list.is_object() ? ServerJson::array({list})
                            : ServerJson::array();
}

/// Servers fill in a missing tag with a word in brackets.
std::string server_tag(const ServerJson& object, const char* name) {
  const auto text = text_or_digits_in(object, name);
  const auto lower = ascii_lower(text);
  const bool is_filler = lower == "[unknown]" || lower == "[unknown artist]" ||
                         lower == "[unknown album]" || lower == "[non-album tracks]";
  return is_filler ? "" : text;
}

/// Of several artists, gonic's `artist` is any one. Navidrome joins them by a bullet.
std::string server_artist(const ServerJson& object) {
  auto artist = server_tag(object, "displayArtist");
  if (artist.empty()) {
    artist = server_tag(object, "artist");
  }
  constexpr std::string_view bullet = " \xE2\x80\xA2 ";
  std::string joined;
  std::string_view rest = artist;
  for (auto at = rest.find(bullet); at != std::string_view::npos; at = rest.find(bullet)) {
    joined.append(rest.substr(0, at)).append("; ");
    rest.remove_prefix(at + bullet.size());
  }
  return joined.append(rest);
}

bool is_gonic(const ServerJson& answer) {
  return text_or_digits_in(answer, "type") == "gonic";
}

bool has_marks(const ServerJson& stated) {
  return stated.contains("starred") || amount_in(stated, "userRating") != 0;
}

void put_stated(ServerJson& json, const char* name, ServerJson value) {
  const auto* text = value.get_ptr<const std::string*>();
  if (text != nullptr ? !text->empty() : value != 0) {
    json[name] = std::move(value);
  }
}

ServerJson server_song(const ServerJson& song) {
  auto item = ServerJson::object();
  put_stated(item, "kind", member_of(song, "isVideo") == true ? "video" : "");
  item["title"] = text_or_digits_in(song, "title");
  put_stated(item, "artist", server_artist(song));
  put_stated(item, "album", server_tag(song, "album"));
  put_stated(item, "path", text_or_digits_in(song, "path"));
  put_stated(item, "recordingId", text_or_digits_in(song, "musicBrainzId"));
  put_stated(item, "disc", amount_in(song, "discNumber"));
  put_stated(item, "track", amount_in(song, "track"));
  put_stated(item, "durationMs", amount_in(song, "duration") * 1000);
  put_stated(item, "size", amount_in(song, "size", 1e15));
  if (text_or_digits_in(item, "title").empty() && !item.contains("path")) {
    item["title"] = "Untitled";
  }
  return item;
}

/// The home finds an album by one of its songs, whatever the server has made of its names.
ServerJson server_album(std::string title, const ServerJson& album, const ServerJson& songs) {
  ServerJson item{
      {"collection", "album"}, {"title", std::move(title)}, {"artist", server_artist(album)}};
  if (!songs.empty()) {
    item["song"] = server_song(songs[0]);
  }
  return item;
}

/// SubsonicPart reads one part. Each of its stages is a list, of which the cursor has the offset.
class SubsonicPart {
 public:
  SubsonicPart(const SubsonicLogin& login, ExportCursor cursor, const AskOutside& ask)
      : login_(login), at_(cursor), ask_(ask) {}

  Result<ServerJson> read() {
    HEARTH_TRY(at_.stage == greeting  ? greet()
               : at_.stage == songs   ? read_songs()
               : at_.stage == albums  ? read_albums()
               : at_.stage == folders ? read_folders()
               : at_.stage == artists ? read_artists()
                                      : read_playlists());
    if (at_.stage < finished) {
      part_["next"] = fmt::format("{} {} {} {:d} {:d} {:d}", at_.stage, at_.offset, at_.last_page,
                                  at_.sends_password, at_.has_songs, at_.has_plays);
    } else if (!at_.has_plays) {
      part_["notes"].push_back("This server tells no play counts, so none are imported.");
    }
    return std::move(part_);
  }

 private:
  [[nodiscard]] std::string url_of(std::string_view method, const std::string& query) const {
    auto base = trimmed_name(login_.url);
    base.resize(std::min(base.find_first_of("?#"), base.size()));
    // People copy the address of the server's web app.
    for (const std::string_view end : {"/", "/app", "/rest"}) {
      base.erase(base.size() - (base.ends_with(end) ? end.size() : 0));
    }
    const auto salt = fmt::format("{:016x}", seal::random_u64());
    const auto proof =
        at_.sends_password
            ? "p=enc:" + to_hex({reinterpret_cast<const std::uint8_t*>(login_.password.data()),
                                 login_.password.size()})
            : fmt::format("t={}&s={}", seal::md5_hex(login_.password + salt), salt);
    return fmt::format("{}{}/rest/{}.view?v=1.13.0&c=Hearth&f=json&u={}&{}{}",
                       base.find("://") == std::string::npos ? "https://" : "", base, method,
                       percent_encoded(login_.user), proof, query);
  }

  [[nodiscard]] Millis elapsed() const {
    return std::chrono::duration_cast<Millis>(steady_now() - began_at_);
  }

  /// A refusal comes with the status 200. It sets `refusal_` to its code.
  Result<ServerJson> call(std::string_view method, const std::string& query = {}) {
    refusal_.reset();
    HEARTH_TRY_VALUE(answer, ask_({.url = url_of(method, query),
                                   .budget = std::max(export_part_budget - elapsed(), Millis{1}),
                                   .bytes_max = export_answer_bytes_max}));
    auto json = input::json_or_null<ServerJson>(answer.body);
    if (!member_of(json, "subsonic-response").is_object()) {
      const auto status = answer.status;
      return Error{
          ErrorCode::value_invalid,
          fmt::format("the address gives no answer of a Subsonic server (status {}): {}", status,
                      status / 100 == 3 ? "give the address to which it redirects"
                                        : "give the one that you give to a music app")};
    }
    auto& response = json["subsonic-response"];
    if (text_or_digits_in(response, "status") == "ok") {
      return std::move(response);
    }
    refusal_ = amount_in(member_of(response, "error"), "code");
    // The server's own words stay out, because some repeat the request with its password.
    return Error{ErrorCode::value_invalid,
                 is_login_refused()
                     ? "the server refuses this user name and password: correct them"
                     : fmt::format("the server answers {} with error {}", method, *refusal_)};
  }

  [[nodiscard]] bool is_login_refused() const { return refusal_ >= 40U && refusal_ <= 44U; }
  [[nodiscard]] bool is_missing() const { return refusal_ == 70U || refusal_ == 50U; }

  void go_to(unsigned stage) {
    at_.stage = stage;
    at_.offset = 0;
    at_.last_page = 0;
  }

  /// Whether a list ends with this page.
  bool is_end(const ServerJson& page) {
    const auto first =
        page.empty() ? 0 : std::hash<std::string>{}(text_or_digits_in(page[0], "id"));
    return page.empty() || std::exchange(at_.last_page, first) == first ||
           at_.offset > export_offset_max;
  }

  /// Takes the user's own rating, and never the average of all users.
  void add_marks(ServerJson item, const ServerJson& stated) {
    const auto described = item.size();
    put_stated(item, "rating", amount_in(stated, "userRating", 5));
    put_stated(item, "favouriteAt", text_or_digits_in(stated, "starred"));
    if (!item.contains("collection")) {  // An album's plays are those of its songs.
      put_stated(item, "playCount", amount_in(stated, "playCount"));
      put_stated(item, "playedAt", text_or_digits_in(stated, "played"));
      at_.has_plays = at_.has_plays || stated.contains("playCount");
    }
    if (item.size() != described && !text_or_digits_in(item, "title").empty()) {
      part_["marks"].push_back(std::move(item));
    }
  }

  void add_songs(const ServerJson& list) {
    for (const auto& song : list) {
      add_marks(server_song(song), song);
    }
  }

  Result<void> greet() {
    auto answer = call("ping");
    // Servers that keep only a hash of the password take no token. They say so with 41 or 42, or
    // miss the parameter. A wrong login is 40, and must not put the password into an address.
    if (refusal_ == 41U || refusal_ == 42U || refusal_ == 10U) {
      at_.sends_password = true;
      answer = call("ping");
    }
    HEARTH_TRY(answer);
    go_to(member_of(answer.value(), "openSubsonic") == true ? songs : albums);
    return {};
  }

  Result<void> read_songs() {
    const auto answer =
        call("search3", fmt::format("&query=&artistCount=0&albumCount=0&songCount={}&songOffset={}",
                                    export_page_size, at_.offset));
    if (!answer && (!refusal_ || at_.offset != 0)) {
      return answer.error();
    }
    const auto page = answer ? server_list(answer.value(), "searchResult3", "song") : ServerJson();
    if (is_end(page)) {
      go_to(albums);
    } else {
      at_.has_songs = true;
      at_.offset += page.size();
      add_songs(page);
    }
    return {};
  }

  Result<void> read_albums() {
    HEARTH_TRY_VALUE(answer,
                     call("getAlbumList2", fmt::format("&type=alphabeticalByName&size={}&offset={}",
                                                       export_page_size, at_.offset)));
    const auto page = server_list(answer, "albumList2", "album");
    if (is_end(page)) {
      go_to(at_.has_songs ? artists : folders);
      return {};
    }
    for (const auto& album : page) {
      auto its_songs = ServerJson::array();
      if (!at_.has_songs || has_marks(album)) {
        const auto opened =
            call("getAlbum", "&id=" + percent_encoded(text_or_digits_in(album, "id")));
        if (!opened && !is_missing()) {
          return opened.error();
        }
        its_songs = server_list(opened ? opened.value() : ServerJson(), "album", "song");
      }
      if (!at_.has_songs) {
        add_songs(its_songs);
      }
      add_marks(server_album(server_tag(album, "name"), album, its_songs), album);
      ++at_.offset;
      if (!its_songs.empty() && elapsed() > export_part_goal) {
        break;
      }
    }
    return {};
  }

  /// For methods that a server need not have. Its refusal is an empty answer.
  Result<ServerJson> call_if_known(std::string_view method, const std::string& query = {}) {
    auto answer = call(method, query);
    if (!answer && answer.error().code == ErrorCode::value_invalid) {
      return ServerJson::object();
    }
    return answer;
  }

  /// The album of a folder's first song, or else the folder's own names.
  Result<ServerJson> album_in(const ServerJson& folder) {
    auto opened = call_if_known("getMusicDirectory",
                                "&id=" + percent_encoded(text_or_digits_in(folder, "id")));
    HEARTH_TRY(opened);
    const auto children = server_list(opened.value(), "directory", "child");
    const auto song = std::find_if(children.begin(), children.end(),
                                   [](const auto& each) { return each.contains("albumId"); });
    if (song != children.end()) {
      opened =
          call_if_known("getAlbum", "&id=" + percent_encoded(text_or_digits_in(*song, "albumId")));
    }
    HEARTH_TRY(opened);
    const auto& album = member_of(opened.value(), "album");
    return server_album(album.is_object() ? server_tag(album, "name") : server_tag(folder, "title"),
                        album.is_object() ? album : folder,
                        server_list(opened.value(), "album", "song"));
  }

  /// Older servers keep an album's rating, and the star of an app that browses folders, with its
  /// folder.
  Result<void> read_folders() {
    HEARTH_TRY_VALUE(answer, call_if_known("getAlbumList",
                                           fmt::format("&type=alphabeticalByName&size={}&offset={}",
                                                       export_page_size, at_.offset)));
    const auto page = server_list(answer, "albumList", "album");
    if (is_end(page)) {
      go_to(artists);
      return {};
    }
    for (const auto& folder : page) {
      ++at_.offset;
      if (!has_marks(folder)) {
        continue;
      }
      HEARTH_TRY_VALUE(album, album_in(folder));
      add_marks(album, folder);
      if (elapsed() > export_part_goal) {
        break;
      }
    }
    return {};
  }

  Result<void> read_artists() {
    const auto by_tags = call("getStarred2");
    HEARTH_TRY_VALUE(by_folders, by_tags && !at_.has_songs ? call_if_known("getStarred") : by_tags);
    auto starred = server_list(by_tags.value(), "starred2", "artist");
    const auto more = server_list(by_folders, "starred", "artist");
    starred.insert(starred.end(), more.begin(), more.end());
    for (const auto& artist : starred) {
      auto stated = artist;
      if (stated.is_object() && !stated.contains("starred")) {
        stated["starred"] = time_text(wall_now());
      }
      add_marks({{"collection", "artist"}, {"title", server_tag(artist, "name")}}, stated);
    }
    go_to(playlists);
    return {};
  }

  /// `namesakes` playlists before it have its name.
  void add_playlist(const ServerJson& head, const ServerJson& opened, std::size_t namesakes) {
    const auto entries = server_list(opened, "playlist", "entry");
    const auto comment = text_or_digits_in(head, "comment");
    // Older versions of Navidrome say it only by their comment.
    const bool is_read_only = head.contains("readonly") ? member_of(head, "readonly") == true
                                                        : comment.starts_with("Auto-imported from");
    // gonic's "created" is the last change, by which a second import would not know the playlist.
    const bool is_dated = !is_gonic(opened);
    std::size_t at = 0;
    do {
      ServerJson playlist{
          {"name", playlist_name(text_or_digits_in(head, "name"),
                                 1 + (is_dated ? 0 : namesakes) + at / home::playlist_items_max)}};
      put_stated(playlist, "createdAt", is_dated ? text_or_digits_in(head, "created") : "");
      put_stated(playlist, "comment", shortened(comment, home::playlist_comment_bytes_max));
      if (is_read_only) {
        playlist["readonly"] = true;
      }
      auto& items = playlist["items"] = ServerJson::array();
      for (; at < entries.size() && items.size() < home::playlist_items_max; ++at) {
        items.push_back(server_song(entries[at]));
        if (is_gonic(opened)) {  // In a playlist, its "album" is the name of the folder.
          items.back().erase("album");
        }
      }
      part_["playlists"].push_back(std::move(playlist));
    } while (at < entries.size());
  }

  Result<void> read_playlists() {
    HEARTH_TRY_VALUE(answer, call("getPlaylists"));
    const auto all = server_list(answer, "playlists", "playlist");
    while (at_.offset < all.size()) {
      const auto& head = all[at_.offset++];
      const auto owner = text_or_digits_in(head, "owner");
      const bool is_own = owner.empty() || name_key(owner) == name_key(login_.user);
      const auto opened =
          is_own ? call("getPlaylist", "&id=" + percent_encoded(text_or_digits_in(head, "id")))
                 : Result<ServerJson>(ServerJson());
      if (!opened && !is_missing()) {
        return opened.error();
      }
      if (is_own && opened) {
        const auto namesakes = std::count_if(&all[0], &head, [&head](const ServerJson& each) {
          return member_of(each, "name") == member_of(head, "name") &&
                 member_of(each, "owner") == member_of(head, "owner");
        });
        add_playlist(head, opened.value(), static_cast<std::size_t>(namesakes));
      } else {
        part_["notes"].push_back(
            fmt::format("The playlist \"{}\" is left out, because {}.",
                        playlist_name(text_or_digits_in(head, "name"), 1),
                        is_own ? "the server does not give it" : "it is another user's"));
      }
      if (elapsed() > export_part_goal) {
        return {};
      }
    }
    go_to(finished);
    return {};
  }

  const SubsonicLogin& login_;
  ExportCursor at_;
  const AskOutside& ask_;
  Instant began_at_ = steady_now();
  std::optional<std::uint64_t> refusal_;
  ServerJson part_{{"playlists", ServerJson::array()},
                   {"marks", ServerJson::array()},
                   {"notes", ServerJson::array()}};
};

}  // namespace

Result<nlohmann::ordered_json> export_subsonic(const SubsonicLogin& login, std::string_view cursor,
                                               const AskOutside& ask) {
  ExportCursor at;
  std::istringstream fields{std::string(cursor)};
  if (!cursor.empty() && !(fields >> at.stage >> at.offset >> at.last_page >> at.sends_password >>
                           at.has_songs >> at.has_plays)) {
    return Error{ErrorCode::cursor_invalid, "the cursor is not the `next` of an answer"};
  }
  return SubsonicPart(login, at, ask).read();
}

}  // namespace hearth::moving
