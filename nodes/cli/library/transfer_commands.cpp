#include "nodes/cli/library/transfer_commands.hpp"

#include "messages/base/outside_text.hpp"
#include "messages/base/result.hpp"
#include "messages/base/text.hpp"
#include "nodes/cli/library/import_file.hpp"
#include "nodes/cli/library/output_file.hpp"
#include "nodes/common/client/outside_client.hpp"
#include "nodes/common/import/database_export.hpp"
#include "nodes/common/import/subsonic_export.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fmt/format.h>
#include <fstream>
#include <set>
#include <utility>
#include <vector>

namespace hearth::cli {

namespace {

Result<void> write_out(const LibraryOptions& options, const std::string& file,
                       const std::string& text) {
  if (file == "-") {
    fmt::print(options.out, "{}", text);
    return {};
  }
  // An export may replace an earlier one, which begins as it does, but no other file.
  constexpr std::size_t mark_bytes = 7;
  if (std::error_code unknown; std::filesystem::is_regular_file(file, unknown)) {
    std::string mark(mark_bytes, '\0');
    if (std::ifstream before(file);
        before.read(mark.data(), mark_bytes) && !text.starts_with(mark)) {
      return Error{ErrorCode::already_exists,
                   file + " is there already and is not such an export: name another file"};
    }
  }
  HEARTH_TRY_VALUE(out, OutputFile::create(file));
  HEARTH_TRY(out.write({reinterpret_cast<const std::uint8_t*>(text.data()), text.size()}));
  HEARTH_TRY(out.finish());
  if (options.json) {
    const Json written{{"file", file}, {"bytes", text.size()}};
    fmt::print(options.out, "{}\n", escape_json_controls(input::dump_json(written)));
  }
  return {};
}

Result<std::string> personal_path(const ApiClient& api, const LibraryOptions& options) {
  HEARTH_TRY_VALUE(home, choose_home(api, options.home));
  return "/homes/" + home + "/personal";
}

std::string summary_of(std::size_t playlists, std::size_t marks) {
  return fmt::format("playlists: {}, marked items: {}", playlists, marks);
}

/// UnmatchedItems lists each item once. It keeps them as text, which takes a fifth of the memory.
class UnmatchedItems {
 public:
  void add(const Json& items) {
    mentions_ += items.size();
    for (const auto& item : items) {
      if (const auto [at, is_new] = texts_.insert(input::dump_json(item)); is_new) {
        in_order_.emplace_back(*at);
      }
    }
  }

  [[nodiscard]] std::size_t size() const { return in_order_.size(); }
  /// Counts an item each time that it was added.
  [[nodiscard]] std::size_t mentions() const { return mentions_; }
  [[nodiscard]] std::string json() const {
    return escape_json_controls(fmt::format("[{}]", fmt::join(in_order_, ",")));
  }

  void print_lines(const LibraryOptions& options, std::string_view heading) const {
    if (!in_order_.empty()) {
      fmt::print(options.out, "{}\n", heading);
    }
    for (const auto text : in_order_) {
      const auto item = input::json_or_null<Json>(text);
      auto line = text_at(item, "title");
      for (const auto* name : {"artist", "album", "path"}) {
        line += text_at(item, name).empty() ? "" : " · " + text_at(item, name);
      }
      fmt::print(options.out, "  {}\n", printable(line));
    }
  }

 private:
  std::set<std::string> texts_;
  std::vector<std::string_view> in_order_;
  std::size_t mentions_ = 0;
};

/// ImportReport adds up the answers to the pieces of an import.
struct ImportReport {
  void add(const Json& answer) {
    has_begun = true;
    matched += number_at(answer, "matched");
    missing.add(list_at(answer, "missing"));
    ambiguous.add(list_at(answer, "ambiguous"));
    if (const auto found = answer.find("leftOut"); found != answer.end()) {
      left_out.playlists += number_at(*found, "playlists");
      left_out.marks += number_at(*found, "marks");
    }
    for (const auto& note : list_at(answer, "notes")) {
      if (note.is_string() && std::ranges::count(notes, note.get<std::string>()) == 0) {
        notes.push_back(note.get<std::string>());
      }
    }
  }

  void print_json(const LibraryOptions& options, const ImportWish& wish) const {
    fmt::print(options.out, "{{\"missing\":{}", missing.json());
    if (wish.is_preview || ambiguous.size() != 0) {
      fmt::print(options.out, ",\"ambiguous\":{}", ambiguous.json());
    }
    if (wish.is_preview || wish.reads_nfo) {
      fmt::print(options.out, ",\"matched\":{}", matched);
    }
    if (!notes.empty()) {
      fmt::print(options.out, ",\"notes\":{}", escape_json_controls(input::dump_json(Json(notes))));
    }
    fmt::print(options.out, "}}\n");
  }

  void print(const LibraryOptions& options, const ImportWish& wish,
             const ImportCounts& counts) const {
    if (options.json) {
      print_json(options, wish);
      return;
    }
    fmt::print(options.out, "{} {}.\n", wish.is_preview ? "This would import" : "Imported",
               summary_of(counts.playlists - left_out.playlists,
                          wish.reads_nfo ? matched : counts.marks - left_out.marks));
    if (wish.is_preview && !wish.reads_nfo) {
      fmt::print(options.out,
                 "Marked items and playlist entries together: {} ({} matched, {} ambiguous, {} "
                 "missing).\n",
                 matched + ambiguous.mentions() + missing.mentions(), matched, ambiguous.mentions(),
                 missing.mentions());
    }
    if (wish.is_preview) {
      fmt::print(options.out, "Nothing was changed.\n");
    }
    for (const auto& note : notes) {
      fmt::print(options.out, "{}\n", printable(note));
    }
    ambiguous.print_lines(options, "These are ambiguous: several files fit, so none is chosen:");
    missing.print_lines(
        options, fmt::format("These are not in the folders that {}. They are kept, and appear when "
                             "their files are there:",
                             wish.person.empty() ? "you see" : printable(wish.person) + " sees"));
  }

  bool has_begun = false;
  std::uint64_t matched = 0;
  ImportCounts left_out;
  UnmatchedItems missing;
  UnmatchedItems ambiguous;
  std::vector<std::string> notes;
};

/// The command asks the server itself, so the password does not even reach the home.
Result<std::string> read_server(const ImportWish& wish, std::vector<std::string>& notes) {
  std::shared_ptr<void> connection;
  const auto ask = [&connection](OutsideRequest request) {
    request.kept_connection = &connection;
    return ask_outside(request);
  };
  Json file{{"playlists", Json::array()}, {"marks", Json::array()}};
  std::string cursor;
  do {
    HEARTH_TRY_VALUE(part,
                     moving::export_subsonic({wish.server, wish.user, wish.password}, cursor, ask));
    for (const auto* name : {"playlists", "marks"}) {
      file[name].insert(file[name].end(), part[name].begin(), part[name].end());
    }
    for (const auto& note : part["notes"]) {
      notes.push_back(note.get<std::string>());
    }
    cursor = text_at(part, "next");
  } while (!cursor.empty());
  return input::dump_json(file);
}

Result<std::string> read_source(const ImportWish& wish, std::vector<std::string>& notes) {
  if (wish.reads_nfo) {
    return std::string();
  }
  if (wish.file.empty()) {
    return read_server(wish, notes);
  }
  return !wish.user.empty() || moving::may_be_database(wish.file)
             ? read_import_database(wish.file, wish.user, notes)
             : read_import_file(wish.file);
}

Result<ImportCounts> send_import(const ApiClient& api, const std::string& path,
                                 const ImportWish& wish, std::string_view text,
                                 ImportReport& report) {
  const auto route =
      fmt::format("{}{}?preview={}{}{}", path, wish.reads_nfo ? "/nfo" : "", wish.is_preview,
                  wish.person.empty() ? "" : "&person=", percent_encoded(wish.person));
  const auto send = [&](const Json& piece) -> Result<void> {
    HEARTH_TRY_VALUE(answer, api.send("POST", route, piece));
    report.add(answer);
    return {};
  };
  if (!wish.reads_nfo) {
    return send_in_pieces(text, send);
  }
  HEARTH_TRY(send({}));
  return ImportCounts{};
}

}  // namespace

Result<void> export_playlist(const ApiClient& api, const LibraryOptions& options,
                             const std::string& path, const std::string& file) {
  HEARTH_TRY_VALUE(exported, api.get(path + "/export"));
  return write_out(options, file,
                   options.json ? escape_json_controls(input::dump_json(exported)) + '\n'
                                : text_at(exported, "m3u"));
}

Result<void> export_personal(const ApiClient& api, const LibraryOptions& options,
                             const std::string& file) {
  HEARTH_TRY_VALUE(path, personal_path(api, options));
  HEARTH_TRY_VALUE(data, api.get(path));
  HEARTH_TRY(write_out(options, file, escape_json_controls(input::dump_json(data)) + '\n'));
  if (file != "-") {
    fmt::print(stderr, "Exported {}.\n",
               summary_of(list_at(data, "playlists").size(), list_at(data, "marks").size()));
  }
  return {};
}

Error missing_import_source() {
  std::string detail = "give a file, a server's URL with --user, or --nfo";
  const char* home = std::getenv("HOME");
  for (const auto& found : moving::usual_databases(home != nullptr ? home : "/")) {
    detail += fmt::format(R"(. There is a database at "{}")", found.native());
  }
  return {ErrorCode::value_invalid, detail};
}

Result<void> import_personal(const ApiClient& api, const LibraryOptions& options,
                             const ImportWish& wish) {
  HEARTH_TRY_VALUE(path, personal_path(api, options));
  ImportReport report;
  HEARTH_TRY_VALUE(text, read_source(wish, report.notes));
  const auto sent = send_import(api, path, wish, text, report);
  if (!sent) {
    const bool is_partial = report.has_begun && !wish.is_preview;
    return Error{
        sent.error().code,
        fmt::format(
            "cannot import{}: {}{}", wish.file.empty() ? "" : ' ' + wish.file, sent.error().detail,
            is_partial ? ". A part is imported, and importing it again adds nothing twice" : "")};
  }
  report.print(options, wish, sent.value());
  return {};
}

}  // namespace hearth::cli
