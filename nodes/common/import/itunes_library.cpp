#include "nodes/common/import/itunes_library.hpp"

#include "messages/base/limits.hpp"
#include "messages/base/outside_text.hpp"
#include "messages/home/personal_events.hpp"
#include "nodes/common/import/playlist_parts.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <libxml/parser.h>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <set>
#include <unordered_map>
#include <utility>
#include <vector>

namespace hearth::moving {

namespace {

using ItunesJson = nlohmann::ordered_json;

constexpr std::size_t itunes_result_bytes_max = std::size_t{256} << 20U;
constexpr std::size_t track_overhead_bytes = 64;  ///< What a table takes for each track.

std::uint64_t plist_number(std::string_view text) {
  std::uint64_t number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

/// The plain values of one <dict>. <true/> is the text "true".
struct PlistRecord {
  [[nodiscard]] std::string_view raw(std::string_view key) const {
    const auto found =
        std::ranges::find_if(values, [key](const auto& each) { return each.first == key; });
    return found == values.end() ? std::string_view() : found->second;
  }
  [[nodiscard]] std::string text(std::string_view key) const {
    return std::string(raw(key).substr(0, limits::path_bytes_max));
  }
  [[nodiscard]] std::uint64_t number(std::string_view key) const {
    return std::min<std::uint64_t>(plist_number(raw(key)), std::uint64_t{1} << 52U);
  }
  [[nodiscard]] bool flag(std::string_view key) const { return raw(key) == "true"; }
  /// iTunes counts 20 for a star, and derives ratings between an album and its tracks.
  [[nodiscard]] std::uint64_t stars(const std::string& key) const {
    return flag(key + " Computed") ? 0 : std::min<std::uint64_t>((number(key) + 10) / 20, 5);
  }

  std::vector<std::pair<std::string, std::string>> values;
  std::vector<std::uint64_t> entries;  ///< Of a playlist: the ids of its tracks.
};

void put_known(ItunesJson& json, const char* name, ItunesJson value) {
  const auto* text = value.get_ptr<const std::string*>();
  if (text != nullptr ? !text->empty() : value != 0 && value != false) {
    json[name] = std::move(value);
  }
}

std::string itunes_text(const ItunesJson& json) {
  return input::dump_json(json);
}

/// ItunesConverter takes the records of a library, and writes the file as text.
class ItunesConverter {
 public:
  void add_track(const PlistRecord& track) {
    if (track.raw("Track Type") == "URL" ||
        (track.raw("Name").empty() && track.raw("Location").empty())) {
      return;
    }
    auto item = ItunesJson::object();
    put_known(item, "kind", track.flag("Has Video") ? "video" : "");
    for (const auto& [name, key] : {std::pair("title", "Name"),
                                    {"artist", "Artist"},
                                    {"album", "Album"},
                                    {"path", "Location"}}) {
      put_known(item, name, track.text(key));
    }
    for (const auto& [name, key] : {std::pair("disc", "Disc Number"),
                                    {"track", "Track Number"},
                                    {"durationMs", "Total Time"}}) {
      put_known(item, name, static_cast<std::uint32_t>(track.number(key)));
    }
    put_known(item, "size", track.number("Size"));
    track_bytes_ +=
        (tracks_[track.number("Track ID")] = itunes_text(item)).size() + track_overhead_bytes;
    const auto described = item.size();
    // "Play Date" is local time. A track may have a date and no count.
    const auto played_at = track.text("Play Date UTC");
    put_known(item, "playCount",
              std::max<std::uint32_t>(static_cast<std::uint32_t>(track.number("Play Count")),
                                      played_at.empty() ? 0 : 1));
    put_known(item, "playedAt", played_at);
    put_known(item, "rating", track.stars("Rating"));
    put_known(item, "favourite", track.flag("Loved") || track.flag("Favorited"));
    if (item.size() != described) {
      add_element(marks_, itunes_text(item));
    }
    add_album(track);
  }

  void add_playlist(PlistRecord playlist) {
    if (!playlist.flag("Master") && playlist.raw("Distinguished Kind").empty() &&
        !playlist.flag("Folder") && playlist.raw("Visible") != "false") {
      playlists_.push_back(std::move(playlist));
    }
  }

  /// Ask after each record, because a file can have millions of small ones.
  [[nodiscard]] Result<void> check_size() const {
    if (playlists_.size() > home::playlists_max) {
      return Error{ErrorCode::value_invalid, "has more than 1000 playlists: delete some"};
    }
    if (std::max(track_bytes_, marks_.size()) > itunes_result_bytes_max) {
      return Error{ErrorCode::value_invalid, "has too many tracks: export a part of the library"};
    }
    return {};
  }

  Result<std::string> finish() {
    std::string lists;
    std::map<std::string, std::size_t> names;
    for (auto& playlist : playlists_) {
      std::erase_if(playlist.entries, [this](auto id) { return !tracks_.contains(id); });
      const auto name = playlist_name(playlist.text("Name"), 1);
      std::size_t at = 0;
      do {
        ItunesJson head{{"name", playlist_name(name, ++names[name])}};
        put_known(head, "comment",
                  shortened(playlist.text("Description"), home::playlist_comment_bytes_max));
        add_element(lists, itunes_text(head));
        lists.replace(lists.size() - 1, 1, R"(,"items":[)");
        const auto end = std::min(at + home::playlist_items_max, playlist.entries.size());
        for (; at < end && lists.size() <= itunes_result_bytes_max; ++at) {
          add_element(lists, tracks_[playlist.entries[at]]);
        }
        if (lists.size() > itunes_result_bytes_max) {
          return Error{ErrorCode::value_invalid, "has too many entries: delete some playlists"};
        }
        lists += "]}";
      } while (at < playlist.entries.size());
    }
    return fmt::format(R"({{"playlists":[{}],"marks":[{}]}})", lists, marks_);
  }

 private:
  static void add_element(std::string& list, const std::string& element) {
    list.append(list.empty() || list.back() == '[' ? "" : ",").append(element);
  }

  /// Each track repeats its album's marks.
  void add_album(const PlistRecord& track) {
    const auto stars = track.stars("Album Rating");
    const bool is_loved = track.flag("Album Loved") || track.flag("Album Favorited");
    if ((stars == 0 && !is_loved) || track.raw("Album").empty()) {
      return;
    }
    const auto artist = !track.raw("Album Artist").empty() ? track.text("Album Artist")
                        : track.flag("Compilation")        ? "Various Artists"
                                                           : track.text("Artist");
    ItunesJson album{{"collection", "album"}, {"title", track.text("Album")}, {"artist", artist}};
    put_known(album, "rating", stars);
    put_known(album, "favourite", is_loved);
    if (const auto [text, is_new] = albums_.insert(itunes_text(album)); is_new) {
      add_element(marks_, *text);
    }
  }

  std::unordered_map<std::uint64_t, std::string> tracks_;
  std::set<std::string> albums_;
  std::vector<PlistRecord> playlists_;
  std::string marks_;
  std::size_t track_bytes_ = 0;
};

/// PlistWalk follows the elements of a library. Its records are at depth 3: in the root, and there
/// in "Tracks" or "Playlists". A playlist's entries are two levels further down.
struct PlistWalk {
  void open(std::string_view element) {
    depth += element == "dict" || element == "array" ? 1 : 0;
    text.clear();
  }

  void close(std::string_view element) {
    constexpr std::size_t record_values_max = 256;
    if (element == "dict" || element == "array") {
      if (depth-- == 3) {
        add(std::exchange(record, {}));
      }
    } else if (element == "key") {
      key = std::exchange(text, {});
      if (depth == 1) {
        section = key;
        has_tracks = has_tracks || section == "Tracks";
      }
    } else if (element == "plist") {
      is_whole = depth == 0;
    } else if (depth == 5 && key == "Track ID") {
      record.entries.push_back(plist_number(text));
    } else if (depth == 3 && record.values.size() < record_values_max) {
      const bool is_flag = element == "true" || element == "false";
      record.values.emplace_back(std::exchange(key, {}),
                                 is_flag ? std::string(element) : std::exchange(text, {}));
    }
  }

  void add(PlistRecord finished) {
    if (section == "Tracks" && converter.check_size()) {
      converter.add_track(finished);
    } else if (section == "Playlists" && converter.check_size()) {
      converter.add_playlist(std::move(finished));
    }
  }

  /// `xml` begins at the root element, so that no document type can define an entity.
  void read(std::string_view xml) {
    const std::unique_ptr<xmlParserCtxt, decltype(&xmlFreeParserCtxt)> parser(xmlNewParserCtxt(),
                                                                              &xmlFreeParserCtxt);
    parser->userData = this;
    auto& events = *parser->sax = {};
    events.initialized = XML_SAX2_MAGIC;
    events.startElementNs = [](void* walk, const xmlChar* name, auto...) {
      static_cast<PlistWalk*>(walk)->open(reinterpret_cast<const char*>(name));
    };
    events.endElementNs = [](void* walk, const xmlChar* name, auto...) {
      static_cast<PlistWalk*>(walk)->close(reinterpret_cast<const char*>(name));
    };
    events.characters = [](void* walk, const xmlChar* part, int size) {
      static_cast<PlistWalk*>(walk)->text.append(part, part + size);
    };
    xmlCtxtReadMemory(parser.get(), xml.data(), static_cast<int>(xml.size()), nullptr, nullptr,
                      XML_PARSE_RECOVER | XML_PARSE_NONET | XML_PARSE_NOERROR);
  }

  ItunesConverter converter;
  PlistRecord record;
  std::string section;
  std::string key;
  std::string text;
  std::int64_t depth = 0;
  bool has_tracks = false;
  bool is_whole = false;
};

}  // namespace

bool is_itunes_library(std::string_view content) {
  const auto start = decode_text(content.substr(0, 64));
  const auto first = start.find_first_not_of(" \t\r\n");
  return first != std::string::npos && start[first] == '<';
}

Result<std::string> convert_itunes_library(std::string_view content) {
  auto text = decode_text(content);
  // iTunes copies control characters from tags, although XML forbids them.
  std::ranges::replace_if(
      text, [](unsigned char c) { return c < ' ' && c != '\t' && c != '\n' && c != '\r'; }, ' ');
  PlistWalk walk;
  walk.read(std::string_view(text).substr(std::min(text.find("<plist"), text.size())));
  HEARTH_TRY(walk.converter.check_size());
  if (!walk.has_tracks) {
    return Error{ErrorCode::value_invalid,
                 "is no library of iTunes or Apple Music: choose File, Library, Export Library"};
  }
  if (!walk.is_whole) {
    return Error{ErrorCode::value_invalid, "is cut off: export the library again"};
  }
  return walk.converter.finish();
}

}  // namespace hearth::moving
