#include "nodes/home/api/personal_file.hpp"

#include "actors/library/marks/personal_checks.hpp"
#include "actors/library/works/recording.hpp"
#include "messages/base/limits.hpp"
#include "messages/base/names.hpp"
#include "messages/base/text.hpp"
#include "messages/home/personal_events.hpp"
#include "nodes/home/api/item_json.hpp"
#include "nodes/home/scan/probe_answer.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <fmt/format.h>
#include <limits>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <utility>

namespace hearth::gateway {

namespace {

using FileJson = nlohmann::ordered_json;

/// This is more than a request has room for, unless they are bare paths. Each takes 2 KiB.
constexpr std::size_t request_items_max = 40'000;
constexpr std::size_t import_notes_max = 16;

struct ReadFindings {
  std::string problem;  ///< The first mistake.
  std::set<std::string> notes;
};

/// Pairs each member of an exported item with its field. A time is in milliseconds.
template <class AnyItem, class Visit>
void visit_members(AnyItem& item, Visit& visit) {
  visit.text("title", item.title);
  visit.text("artist", item.artist);
  visit.text("album", item.album);
  visit.text("albumArtist", item.details.album_artist);
  visit.number("disc", item.details.disc);
  visit.number("track", item.track);
  visit.number("year", item.details.year);
  visit.number("durationMs", item.duration_ms);
  visit.number("size", item.size);
  visit.text("path", item.context.file_name, limits::path_bytes_max);
}

template <class Marks, class Visit>
void visit_marks(Marks& marks, Visit& visit) {
  visit.time("favouriteAt", marks.favourite_at_ms);
  visit.number("playCount", marks.play_count);
  visit.time("playedAt", marks.played_at_ms);
  visit.number("positionMs", marks.position_ms);
}

struct MemberWriter {
  FileJson& json;

  void text(const char* name, const std::string& value, std::size_t /*bytes_max*/ = 0) const {
    put(name, value, value.empty());
  }
  void number(const char* name, std::uint64_t value) const { put(name, value, value == 0); }
  void time(const char* name, std::int64_t ms) const { put(name, time_text(ms), ms == 0); }
  void put(const char* name, FileJson value, bool is_absent) const {
    if (!is_absent) {
      json[name] = std::move(value);
    }
  }
};

/// MemberReader reads the members of one object. An absent one leaves its field alone.
class MemberReader {
 public:
  MemberReader(const FileJson& json, std::string place, ReadFindings& findings)
      : json_(json), place_(std::move(place)), findings_(findings) {
    expect(json.is_object(), "", "an object");
  }

  /// A number is a text too: a script may write the album "1999" as one.
  void text(const char* name, std::string& value, std::size_t bytes_max = limits::title_bytes_max) {
    if (const auto* member = find(name);
        member != nullptr && expect(member->is_string() || member->is_number(), name, "a text")) {
      value = home::clean_text(
          member->is_string() ? member->get<std::string>() : input::dump_json(*member), bytes_max);
    }
  }

  /// Takes 7, 7.0, "7" and "7/12". An empty text is absent, as a CSV file's empty cell is.
  template <class Number>
  void number(const char* name, Number& value) {
    const auto* member = find(name);
    if (member == nullptr) {
      return;
    }
    double read = member->is_number() ? member->get<double>() : -1;
    if (member->is_string()) {
      const auto& given = member->get_ref<const std::string&>();
      const auto* last = given.data() + std::min(given.find('/'), given.size());
      read = std::from_chars(given.data(), last, read).ptr == last ? read : -1;
    }
    constexpr auto most = std::min<std::uint64_t>(std::numeric_limits<Number>::max(), 1ULL << 53U);
    if (expect(read >= 0 && read <= static_cast<double>(most), name,
               "a whole number that is not negative")) {
      value = static_cast<Number>(std::llround(read));
    }
  }

  [[nodiscard]] bool flag(const char* name) {
    const auto* member = find(name);
    return member != nullptr &&
           expect(member->is_boolean() || *member == 0 || *member == 1, name, "true or false") &&
           *member != false && *member != 0;
  }

  void time(const char* name, std::int64_t& ms) {
    std::string given;
    if (text(name, given); given.empty()) {
      return;
    }
    const auto read = time_ms_of(given);
    expect(read.has_value(), name, "a time such as 2026-01-31T18:30:00Z");
    ms = read.value_or(ms);
  }

  template <class Enum, class Names>
  void choice(const char* name, const Names& names, Enum& value) {
    std::string given;
    text(name, given);
    const auto found = std::ranges::find(names, given);
    if (found != names.end()) {
      value = static_cast<Enum>(found - names.begin());
    } else if (!given.empty()) {
      expect(false, name, fmt::format("one of {}", fmt::join(names, ", ")));
    }
  }

  /// Null if there is none.
  [[nodiscard]] const FileJson* list(const char* name) {
    const auto* given = find(name);
    return given != nullptr && expect(given->is_array(), name, "a list") ? given : nullptr;
  }

  [[nodiscard]] std::string place_of(const char* name) const { return place_ + '/' + name; }

  /// Calls `read` with the object `name`, if there is one.
  template <class Read>
  void object(const char* name, const Read& read) {
    if (const auto* given = find(name)) {
      MemberReader inner(*given, place_of(name), findings_);
      read(inner);
      inner.note_unread();
    }
  }

  /// Calls `read` with each of the first `most` objects in the list `name`.
  template <class Read>
  void objects(const char* name, std::size_t most, const Read& read) {
    const auto* given = list(name);
    for (std::size_t at = 0; given != nullptr && at < std::min(given->size(), most); ++at) {
      MemberReader inner((*given)[at], place_of(name), findings_);
      read(inner);
    }
  }

  void note(std::string sentence) {
    if (findings_.notes.size() < import_notes_max) {
      findings_.notes.insert(std::move(sentence));
    }
  }

  /// Earlier releases took unknown members, so they are named and not refused.
  void note_unread() {
    constexpr std::size_t shown_bytes_max = 64;
    for (auto at = json_.begin(); json_.is_object() && at != json_.end(); ++at) {
      if (std::ranges::count(read_, &*at) == 0) {
        note(fmt::format(R"(The member "{}" is unknown, and was ignored.)",
                         home::clean_text(at.key(), shown_bytes_max)));
      }
    }
  }

  bool expect(bool holds, std::string_view name, std::string_view what) {
    if (!holds && findings_.problem.empty()) {
      findings_.problem = fmt::format("{}/{} must be {}", place_, name, what);
    }
    return holds;
  }

  [[nodiscard]] const FileJson* find(const char* name) {
    const auto found = json_.find(std::string_view(name));
    if (found == json_.end()) {
      return nullptr;
    }
    read_.push_back(&*found);
    const bool is_absent =
        found->is_null() || (found->is_string() && found->get_ref<const std::string&>().empty());
    return is_absent ? nullptr : &*found;
  }

 private:
  const FileJson& json_;
  std::string place_;
  ReadFindings& findings_;
  std::vector<const FileJson*> read_;
};

struct ListStretch {
  std::size_t first = 0;
  std::size_t count_max = 0;
};

/// Calls `read` with the objects in a stretch of `list`, up to the first mistake.
template <class Read>
void read_objects(const FileJson& list, const std::string& place, ListStretch stretch,
                  ReadFindings& findings, const Read& read) {
  const auto end = std::min(list.size(), stretch.first + stretch.count_max);
  for (auto i = stretch.first; i < end && findings.problem.empty(); ++i) {
    // A text alone is a path.
    const auto path = list[i].is_string() ? FileJson{{"path", list[i]}} : FileJson();
    MemberReader each(list[i].is_string() ? path : list[i], fmt::format("{}/{}", place, i),
                      findings);
    read(each);
    each.note_unread();
  }
}

/// Turns a file URL or a Windows path into a path with slashes.
std::string with_slashes(std::string path) {
  if (ascii_lower(path.substr(0, 7)) == "file://") {
    const auto encoded = path.substr(std::min(path.find('/', 7), path.size()));
    path = home::clean_text(*percent_decoded(encoded, BadEscape::keep), limits::path_bytes_max);
  }
  if (!path.starts_with('/')) {
    std::ranges::replace(path, '\\', '/');
  }
  return path;
}

/// Reads the marks that have no time of their own. `now_ms` dates a favourite.
void read_flags(MemberReader& in, home::PersonalMarks& marks, std::int64_t now_ms) {
  marks.played_at_ms = std::max<std::int64_t>(marks.played_at_ms, 0);  // Go's zero is the year 1.
  marks.favourite_at_ms = std::max<std::int64_t>(marks.favourite_at_ms, 0);
  const bool is_favorite = in.flag("favorite");
  if ((in.flag("favourite") || is_favorite) && marks.favourite_at_ms == 0) {
    marks.favourite_at_ms = now_ms;
  }
  if (in.flag("watched")) {
    marks.play_count = std::max(marks.play_count, 1U);
  }
}

home::Item read_item(MemberReader& in, std::int64_t now_ms) {
  home::Item item;
  item.kind = home::ItemKind::audio;
  in.choice("kind", kind_names, item.kind);
  in.choice("collection", collection_names, item.collection);
  item.kind = item.collection == home::Collection::folder ? item.kind : home::ItemKind::container;
  visit_members(item, in);
  visit_marks(item.context.marks, in);
  read_flags(in, item.context.marks, now_ms);
  in.number("rating", item.context.marks.rating);
  in.expect(item.context.marks.rating <= home::rating_max, "rating",
            "0 to 5: halve the ratings of a scale of ten");
  item.context.marks.is_rated = in.find("rating") != nullptr;
  in.time("createdAt", item.added_at_ms);
  std::string id;
  std::string recording;
  std::int64_t taken_at_ms = 0;
  in.text("id", id);
  in.text("recordingId", recording);
  in.time("takenAt", taken_at_ms);
  item.id = ItemId::parse(id).value_or(ItemId{});
  if (!recording.empty()) {
    item.details.tags.emplace(home::recording_id_tag, std::move(recording));
  }
  item.taken_at_s = taken_at_ms == 0 ? std::nullopt : std::optional(taken_at_ms / 1000);
  if (item.id.is_zero()) {
    item.context.file_name = with_slashes(std::move(item.context.file_name));
  }
  for (const auto* name : {"missing", "candidates"}) {  // Exports and reports have these.
    static_cast<void>(in.find(name));
  }
  in.expect(!item.title.empty() || !item.context.file_name.empty() || !item.id.is_zero() ||
                !item.details.tags.empty(),
            "title", "given, or else a path");
  return item;
}

home::Item read_listed_item(MemberReader& in, bool has_marks, std::int64_t now_ms) {
  auto item = read_item(in, now_ms);
  in.objects("versions", item.kind == home::ItemKind::video ? home::film_versions_max : 0,
             [&](MemberReader& file) { item.versions.push_back(read_item(file, now_ms)); });
  if (!has_marks) {
    if (item.context.marks != home::PersonalMarks{}) {
      in.note(R"(The marks of a list's entries were ignored: give them under "marks".)");
    }
  } else if (const bool is_album = item.collection == home::Collection::album;
             is_album || item.collection == home::Collection::series) {
    in.object(is_album ? "song" : "episode",
              [&](MemberReader& file) { item.versions.push_back(read_item(file, now_ms)); });
  }
  return item;
}

/// Counts the marks and the entries of a file, whatever its shape.
std::size_t count_items(const FileJson& file) {
  const auto size_of = [](const FileJson& object, const char* name) {
    const auto list = object.find(name);
    return list == object.end() ? 0 : list->size();
  };
  auto count = size_of(file, "marks");
  if (const auto queue = file.find("queue"); queue != file.end()) {
    count += size_of(*queue, "items");
  }
  if (const auto playlists = file.find("playlists"); playlists != file.end()) {
    for (const auto& playlist : *playlists) {
      count += size_of(playlist, "items");
    }
  }
  return count;
}

/// Divides the list `name` among as many copies of `change` as it takes.
template <class Import>
void add_changes(MemberReader& in, const char* name, Import change, PersonalFile& file) {
  const auto* list = in.list(name);
  const auto size = list == nullptr ? 0 : list->size();
  // The home knows the end of a playlist by a short part, which may be empty.
  constexpr bool is_playlist = std::is_same_v<Import, home::ImportPlaylist>;
  for (std::size_t first = 0; first == 0 || first < size || (first == size && is_playlist);
       first += home::imported_items_max) {
    if (first < size) {
      file.unread.push_back({file.changes.size(), list, first, in.place_of(name)});
    }
    file.changes.push_back({change});
    if constexpr (requires { change.offset; }) {
      change.offset += home::imported_items_max;
    }
  }
}

home::ImportPlaylist read_playlist_head(MemberReader& in, bool is_export) {
  using home::PlaylistOrigin;
  home::ImportPlaylist change;
  const auto origin = in.flag("readonly") ? PlaylistOrigin::read_only : PlaylistOrigin::elsewhere;
  change.origin = is_export ? PlaylistOrigin::own : origin;
  in.text("name", change.name);
  in.expect(check_new_name(change.name).ok(), "name", "a name of 1 to 256 bytes");
  in.time("createdAt", change.created_at_ms);
  change.created_at_ms = std::max<std::int64_t>(change.created_at_ms, 0);
  in.number("offset", change.offset);
  change.edit.sets_sharing = change.edit.is_shared = in.flag("shared");
  if (const auto* comment = in.find("comment");
      comment != nullptr && in.expect(comment->is_string(), "comment", "a text")) {
    change.edit.comment = comment->get<std::string>();
  }
  if (const auto* rules = in.find("rules")) {
    change.edit.rules = input::dump_json(*rules);
  }
  const auto checked = home::check_edit(change.edit);
  in.expect(checked.ok(), "", checked ? "" : "valid, but " + checked.error().detail);
  in.expect(in.find("items") != nullptr || change.edit.rules, "items", "given");
  return change;
}

/// A script may leave out the format, and write a list of marks alone.
bool is_personal_file(const FileJson& json) {
  if (!json.is_object()) {
    return false;
  }
  if (const auto format = json.find("format"); format != json.end() && !format->is_null()) {
    return *format == personal_file_format;
  }
  return json.contains("marks") || json.contains("playlists") || json.contains("queue") ||
         json.contains("languages");
}

}  // namespace

FileJson exported_json(const home::Item& item, bool with_marks) {
  FileJson json{{"id", to_text(item.id)},
                {"kind", kind_names.at(static_cast<std::size_t>(item.kind))}};
  const MemberWriter out{json};
  out.put("collection", collection_names.at(static_cast<std::size_t>(item.collection)),
          item.kind != home::ItemKind::container);
  visit_members(item, out);
  json["title"] = item.title;  // An answer always has one, even if an import gave none.
  out.text("recordingId", item.details.tag(home::recording_id_tag));
  out.time("takenAt", item.taken_at_s.value_or(0) * 1000);
  out.time("createdAt", item.collection == home::Collection::playlist ? item.added_at_ms : 0);
  out.put("missing", true, !item.context.is_missing);
  if (with_marks) {
    visit_marks(item.context.marks, out);
    out.put("rating", item.context.marks.rating, !item.context.marks.is_rated);
  }
  return json;
}

std::string m3u_entry(const home::Item& item) {
  const auto& path = item.context.file_name;
  const auto label = item.artist.empty() ? item.title : item.artist + " - " + item.title;
  if (path.empty() || path.find_first_of("\r\n") != std::string::npos) {
    return fmt::format("# No path can be written for {}\n", home::clean_text(label, label.size()));
  }
  return fmt::format("#EXTINF:{},{}\n{}{}\n", (item.duration_ms + 500) / 1000,
                     home::clean_text(label, label.size()), path.starts_with('#') ? "./" : "",
                     path);
}

Result<PersonalFile> read_personal_file(std::string_view text) {
  auto parsed = input::parse_json<FileJson>(text);
  if (!parsed) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("this is not a file of Hearth's personal data: it {}. Give one that "
                             "an export wrote",
                             parsed.error().detail)};
  }
  auto json = std::move(parsed.value());
  if (json.is_array()) {
    json = FileJson{{"marks", std::move(json)}};
  }
  if (!is_personal_file(json)) {
    return Error{ErrorCode::value_invalid,
                 "this is not a file of Hearth's personal data: give one that an export wrote"};
  }
  if (count_items(json) > request_items_max) {
    return Error{ErrorCode::value_invalid,
                 "a request imports at most 40000 items: divide the file, as `hearth personal "
                 "import` and the app do"};
  }
  ReadFindings findings;
  PersonalFile file{.json = std::make_shared<const FileJson>(std::move(json))};
  MemberReader in(*file.json, "", findings);
  const bool is_export = in.find("format") != nullptr;
  std::uint32_t version = personal_file_version;
  in.number("version", version);
  in.expect(version == personal_file_version, "version", "1: upgrade Hearth for a later one");
  std::set<std::pair<std::string, std::int64_t>> playlists;  // A list may have several pieces.
  if (const auto* list = in.list("playlists")) {
    read_objects(*list, "/playlists", {0, list->size()}, findings, [&](MemberReader& playlist) {
      auto head = read_playlist_head(playlist, is_export);
      playlists.emplace(head.name, head.created_at_ms);
      in.expect(playlists.size() <= home::playlists_max, "playlists", "a list of at most 1000");
      add_changes(playlist, "items", std::move(head), file);
    });
  }
  add_changes(in, "marks", home::ImportMarks{}, file);
  in.object("queue", [&](MemberReader& queue) {
    home::ImportQueue change;
    queue.number("index", change.index);
    queue.number("positionMs", change.position_ms);
    queue.time("changedAt", change.changed_at_ms);
    queue.number("offset", change.offset);
    add_changes(queue, "items", std::move(change), file);
  });
  in.object("languages", [&file](MemberReader& languages) {
    home::SetLanguages change;
    languages.text("sound", change.languages.sound);
    languages.text("subtitles", change.languages.subtitles);
    languages.expect(home::check_languages(change.languages).ok(), "", "languages such as en");
    file.changes.push_back({std::move(change)});
  });
  static_cast<void>(in.list("history"));  // Its undos mean nothing at another home.
  in.note_unread();
  if (!findings.problem.empty()) {
    return Error{ErrorCode::value_invalid, findings.problem};
  }
  file.notes = std::move(findings.notes);
  return file;
}

Result<void> read_more_items(PersonalFile& file, WallTime now) {
  constexpr std::size_t step_items = 3000;
  ReadFindings findings{"", std::move(file.notes)};
  for (std::size_t count = 0; count < step_items && !file.unread.empty(); file.unread.pop_front()) {
    const auto& part = file.unread.front();
    auto& change = file.changes[part.change];
    std::vector<home::Item> described;
    described.reserve(std::min(part.list->size() - part.first, home::imported_items_max));
    read_objects(*part.list, part.place, {part.first, home::imported_items_max}, findings,
                 [&](MemberReader& each) {
                   described.push_back(read_listed_item(each, change.is<home::ImportMarks>(),
                                                        now.time_since_epoch().count()));
                 });
    count += described.size();
    change.set_described(std::move(described));
  }
  file.notes = std::move(findings.notes);
  if (!findings.problem.empty()) {
    return Error{ErrorCode::value_invalid, findings.problem};
  }
  return {};
}

}  // namespace hearth::gateway
