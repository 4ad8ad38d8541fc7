#include "nodes/cli/library/import_file.hpp"

#include "actors/library/names/legacy_text.hpp"
#include "messages/base/outside_text.hpp"
#include "messages/home/personal_events.hpp"
#include "nodes/common/import/database_export.hpp"
#include "nodes/common/import/itunes_library.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "storage/input/bounded_json.hpp"

#include <cstdlib>
#include <filesystem>
#include <fmt/format.h>
#include <utility>

namespace hearth::cli {

namespace {

using input::JsonChildren;

constexpr std::size_t import_file_bytes_max = std::size_t{256} << 20U;
/// Converting a code page takes up to seven times the file's size.
constexpr std::size_t import_code_page_bytes_max = std::size_t{64} << 20U;
constexpr std::size_t import_request_bytes_max = std::size_t{512} << 10U;
constexpr std::size_t import_run_bytes_max = std::size_t{400} << 10U;

/// The members of the file, as text.
struct ImportMembers {
  explicit ImportMembers(std::string_view text) {
    for (JsonChildren members(text); const auto member = members.next();) {
      for (const auto& [name, value] :
           {std::pair{"format", &format}, std::pair{"version", &version},
            std::pair{"playlists", &playlists}, std::pair{"marks", &marks},
            std::pair{"queue", &queue}, std::pair{"languages", &languages}}) {
        if (member->name == name) {
          *value = member->value;
        }
      }
    }
  }

  std::string_view format = "null";
  std::string_view version = "null";
  std::string_view playlists = "null";
  std::string_view marks = "null";
  std::string_view queue = "null";
  std::string_view languages = "null";
};

std::string_view member_text(std::string_view object, std::string_view name) {
  for (JsonChildren members(object); const auto member = members.next();) {
    if (member->name == name) {
      return member->value;
    }
  }
  return "null";
}

std::string string_in(std::string_view value) {
  const auto json = input::json_or_null<Json>(value);
  return json.is_string() ? json.get<std::string>() : "";
}

std::size_t count_children(std::string_view text) {
  std::size_t count = 0;
  for (JsonChildren children(text); children.next();) {
    ++count;
  }
  return count;
}

std::size_t count_entries(std::string_view list) {
  std::size_t count = 0;
  for (JsonChildren members(list); const auto member = members.next();) {
    count += member->name == "items" ? count_children(member->value) : 0;
  }
  return count;
}

Result<ImportCounts> count_import(const ImportMembers& file) {
  ImportCounts counts{count_children(file.playlists), count_children(file.marks)};
  std::size_t entries = 0;
  for (JsonChildren playlists(file.playlists); const auto playlist = playlists.next();) {
    entries += count_entries(playlist->value);
  }
  const auto queued = count_entries(file.queue);
  counts.items = counts.marks + entries + queued;
  if (counts.playlists > home::playlists_max || counts.marks > home::personal_items_max ||
      entries > home::personal_items_max || queued > home::playlist_items_max) {
    return Error{ErrorCode::value_invalid,
                 "a home keeps at most 250000 marks, 1000 playlists with 250000 entries, and a "
                 "queue of 10000: give a file with fewer"};
  }
  return counts;
}

/// PieceSender sends pieces until one fails. A value of the wrong type is sent as it is, so that
/// the home names the mistake.
class PieceSender {
 public:
  PieceSender(const ImportMembers& file, const std::function<Result<void>(const Json&)>& send)
      : file_(file), send_(send) {}

  Result<void> send_all() {
    if (!file_.playlists.starts_with('[')) {
      send_member("playlists", file_.playlists);
    }
    for (JsonChildren playlists(file_.playlists); const auto playlist = playlists.next();) {
      divide_list(playlist->value, [this](std::string_view part) {
        send_member("playlists", fmt::format("[{}]", part));
      });
    }
    divide(file_.marks, [this](std::string_view run, std::size_t) { send_member("marks", run); });
    divide_list(file_.queue, [this](std::string_view part) { send_member("queue", part); });
    send_member("languages", file_.languages);
    return done_;
  }

 private:
  bool fits(std::size_t bytes) {
    if (done_ && bytes > import_request_bytes_max) {
      done_ = Error{ErrorCode::value_invalid,
                    "one of its values is larger than 512 KiB, the limit of a request: give a "
                    "file that `hearth personal export` wrote"};
    }
    return done_.ok();
  }

  void send_member(std::string_view name, std::string_view value) {
    if (fits(file_.format.size() + file_.version.size() + value.size())) {
      done_ = send_(input::json_or_null<Json>(fmt::format(
          R"({{"format":{},"version":{},"{}":{}}})", file_.format, file_.version, name, value)));
    }
  }

  /// Calls `send` with runs of the array `items`, and with the place of each.
  void divide(std::string_view items,
              const std::function<void(std::string_view, std::size_t)>& send) {
    if (!items.starts_with('[')) {
      if (fits(items.size())) {
        send(items, 0);
      }
      return;
    }
    std::string run;
    std::size_t offset = 0;
    JsonChildren children(items);
    for (std::size_t place = 0; const auto item = children.next(); ++place) {
      if (place - offset == home::playlist_items_max ||
          (!run.empty() && run.size() + item->value.size() > import_run_bytes_max)) {
        send(fmt::format("[{}]", std::exchange(run, {})), std::exchange(offset, place));
      }
      if (!fits(item->value.size())) {
        return;
      }
      run.append(run.empty() ? "" : ",").append(item->value);
    }
    send(fmt::format("[{}]", run), offset);
  }

  /// Calls `send` with parts of a playlist or of the queue, each of which has its other members.
  void divide_list(std::string_view list, const std::function<void(std::string_view)>& send) {
    if (!list.starts_with('{')) {
      if (fits(list.size())) {
        send(list);
      }
      return;
    }
    std::string head;
    std::string_view items = "null";
    for (JsonChildren members(list); const auto member = members.next();) {
      if (member->name == "items") {
        items = member->value;
      } else if (fits(head.size() + member->name.size() + member->value.size())) {
        head += fmt::format("{}:{},", input::dump_json(Json(member->name)), member->value);
      }
    }
    divide(items, [&](std::string_view run, std::size_t offset) {
      send(fmt::format(R"({{{}"offset":{},"items":{}}})", head, offset, run));
    });
  }

  const ImportMembers& file_;
  const std::function<Result<void>(const Json&)>& send_;
  Result<void> done_;
};

}  // namespace

Result<std::string> read_import_file(const std::string& file) {
  HEARTH_TRY_VALUE(bytes, read_file(file, import_file_bytes_max));
  const std::string_view content(reinterpret_cast<const char*>(bytes.data()), bytes.size());
  if (moving::is_itunes_library(content)) {
    auto converted = moving::convert_itunes_library(content);
    return converted ? std::move(converted)
                     : Error{converted.error().code, file + ' ' + converted.error().detail};
  }
  auto text = content.size() <= import_code_page_bytes_max ? decode_name_list(content)
                                                           : decode_text(content);
  if (const auto checked = input::check_json(text); !checked) {
    return Error{
        ErrorCode::value_invalid,
        fmt::format("{} {}: correct it, or give a file that `hearth personal export` wrote, or the "
                    "Library.xml of iTunes or Apple Music, or the database of Plex or Jellyfin",
                    file, checked.error().detail)};
  }
  const bool is_list_of_marks = text[text.find_first_not_of(" \t\r\n")] == '[';
  return is_list_of_marks ? R"({"marks":)" + text + '}' : std::move(text);
}

Result<std::string> read_import_database(const std::string& path, const std::string& user,
                                         std::vector<std::string>& notes) {
  std::error_code unresolved;
  const auto real = std::filesystem::canonical(path, unresolved);
  // The copy may take gigabytes, and /tmp is often in memory.
  const char* scratch = std::getenv("TMPDIR");
  HEARTH_TRY_VALUE(exported,
                   moving::export_database(unresolved ? std::filesystem::path(path) : real,
                                           scratch != nullptr ? scratch : "/var/tmp"));
  std::vector<std::string> names;
  std::string_view chosen;
  for (JsonChildren all(member_text(exported, "users")); const auto each = all.next();) {
    const auto name = string_in(member_text(each->value, "name"));
    if (name == user || user.empty()) {
      chosen = each->value;
    }
    names.push_back(printable(name));
  }
  if (chosen.empty() || (user.empty() && names.size() > 1)) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("{} has the history of {}: name one of them with --user, and whose it "
                             "becomes with --person",
                             path, fmt::join(names, ", "))};
  }
  for (JsonChildren all(member_text(chosen, "notes")); const auto note = all.next();) {
    notes.push_back(string_in(note->value));
  }
  return fmt::format(R"({{"playlists":{},"marks":{}}})", member_text(chosen, "playlists"),
                     member_text(chosen, "marks"));
}

Result<ImportCounts> send_in_pieces(std::string_view text,
                                    const std::function<Result<void>(const Json&)>& send) {
  const ImportMembers file(text);
  auto counts = count_import(file);
  HEARTH_TRY(counts);
  const bool fits_a_request =
      text.size() <= import_run_bytes_max && counts.value().items <= home::playlist_items_max;
  HEARTH_TRY(fits_a_request ? send(input::json_or_null<Json>(text))
                            : PieceSender(file, send).send_all());
  return counts;
}

}  // namespace hearth::cli
