#include "nodes/common/import/itunes_library.hpp"

#include "messages/base/limits.hpp"
#include "messages/base/outside_text.hpp"
#include "messages/home/personal_events.hpp"
#include "nodes/common/import/playlist_parts.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <map>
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

std::uint64_t plist_number(std::string_view text, int base = 10) {
  std::uint64_t number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number, base);
  return number;
}

/// Returns nothing for a name that XML does not define.
std::string xml_reference(std::string_view name) {
  for (const auto& [known, text] :
       {std::pair("amp", "&"), {"lt", "<"}, {"gt", ">"}, {"quot", "\""}, {"apos", "'"}}) {
    if (name == known) {
      return text;
    }
  }
  const auto code = name.starts_with("#x")  ? plist_number(name.substr(2), 16)
                    : name.starts_with('#') ? plist_number(name.substr(1))
                                            : 0;
  if (code == 0 || code > 0x10FFFF) {
    return {};
  }
  // UTF-16 with a byte order mark is the shortest way to the converter that is there.
  std::string units = "\xFE\xFF";
  const auto add = [&units](std::uint64_t unit) {
    units.append({static_cast<char>(unit >> 8U), static_cast<char>(unit & 0xFFU)});
  };
  if (code > 0xFFFF) {
    add(0xD800 + ((code - 0x10000) >> 10U));
  }
  add(code > 0xFFFF ? 0xDC00 + (code & 0x3FFU) : code);
  return decode_text(units);
}

std::string xml_unescaped(std::string_view text) {
  constexpr std::size_t reference_bytes_max = 10;
  std::string plain;
  for (auto at = text.find('&'); at != std::string_view::npos; at = text.find('&')) {
    plain += text.substr(0, at);
    text.remove_prefix(at + 1);
    const auto end = text.substr(0, reference_bytes_max).find(';');
    const auto meant = end == std::string_view::npos ? "" : xml_reference(text.substr(0, end));
    plain += meant.empty() ? "&" : meant;
    text.remove_prefix(meant.empty() ? 0 : end + 1);
  }
  return plain.append(text);
}

/// The plain values of one <dict>, still escaped. <true/> is the text "true".
struct PlistRecord {
  [[nodiscard]] std::string_view raw(std::string_view key) const {
    const auto found = std::ranges::find(values, key, [](const auto& each) { return each.first; });
    return found == values.end() ? std::string_view() : found->second;
  }
  [[nodiscard]] std::string text(std::string_view key) const {
    return xml_unescaped(raw(key).substr(0, limits::path_bytes_max));
  }
  [[nodiscard]] std::uint64_t number(std::string_view key) const {
    return std::min<std::uint64_t>(plist_number(raw(key)), std::uint64_t{1} << 52U);
  }
  [[nodiscard]] bool flag(std::string_view key) const { return raw(key) == "true"; }
  /// iTunes counts 20 for a star, and derives ratings between an album and its tracks.
  [[nodiscard]] std::uint64_t stars(const std::string& key) const {
    return flag(key + " Computed") ? 0 : std::min<std::uint64_t>((number(key) + 10) / 20, 5);
  }

  std::vector<std::pair<std::string_view, std::string_view>> values;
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

/// PlistWalk follows the tags of a library. Its records are at depth 3: in the root, and there in
/// "Tracks" or "Playlists". A playlist's entries are two levels further down.
struct PlistWalk {
  void take(std::string_view tag, std::string_view text) {
    constexpr std::size_t record_values_max = 256;
    if (tag == "dict" || tag == "array") {
      ++depth;
    } else if (tag == "/dict" || tag == "/array") {
      close();
    } else if (tag == "key") {
      key = text;
      section = depth == 1 ? text : section;
      has_tracks = has_tracks || section == "Tracks";
    } else if (tag.starts_with('/')) {
      is_whole = tag == "/plist" && depth == 0;
    } else if (depth == 5 && key == "Track ID") {
      record.entries.push_back(plist_number(text));
    } else if (depth == 3 && record.values.size() < record_values_max) {
      const bool is_flag = tag.starts_with("true") || tag.starts_with("false");
      record.values.emplace_back(key, is_flag              ? tag.substr(0, tag.find_first_of(" /"))
                                      : tag.ends_with('/') ? std::string_view()
                                                           : text);
    }
  }

  void close() {
    if (depth == 3 && section == "Tracks") {
      converter.add_track(record);
    } else if (depth == 3 && section == "Playlists") {
      converter.add_playlist(record);
    }
    if (depth-- == 3) {
      record.values.clear();
      record.entries.clear();
    }
  }

  ItunesConverter converter;
  PlistRecord record;
  std::string_view section;
  std::string_view key;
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
  const bool is_utf16 = content.starts_with("\xFF\xFE") || content.starts_with("\xFE\xFF");
  const auto decoded = is_utf16 ? decode_text(content) : std::string();
  const std::string_view text = is_utf16 ? decoded : content;
  PlistWalk walk;
  for (auto at = text.find('<'); at != std::string_view::npos;) {
    const bool is_comment = text.substr(at).starts_with("<!--");
    const auto end = text.find(is_comment ? "-->" : ">", at);
    if (end == std::string_view::npos) {
      break;
    }
    const auto next = text.find('<', end);
    if (!is_comment) {
      walk.take(text.substr(at + 1, end - at - 1), text.substr(end + 1, next - end - 1));
    }
    if (const auto checked = walk.converter.check_size(); !checked) {
      return checked.error();
    }
    at = next;
  }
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
