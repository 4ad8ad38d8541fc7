#include "nodes/cli/library/transfer_commands.hpp"

#include "messages/base/legacy_text.hpp"
#include "messages/base/outside_text.hpp"
#include "nodes/cli/library/output_file.hpp"
#include "nodes/common/support/files.hpp"
#include "nodes/common/support/terminal.hpp"

#include <filesystem>
#include <fmt/format.h>
#include <fstream>
#include <functional>
#include <set>
#include <utility>
#include <vector>

namespace hearth::cli {

namespace {

constexpr std::size_t personal_file_bytes_max = std::size_t{256} << 20U;
constexpr std::size_t piece_bytes_max = std::size_t{400} << 10U;  // A request may have 512 KiB.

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
  auto out = OutputFile::create(file);
  auto done =
      out ? out.value().write({reinterpret_cast<const std::uint8_t*>(text.data()), text.size()})
          : out.error();
  return done ? out.value().finish() : done;
}

/// Reads the file in whatever encoding an editor has saved it.
Result<Json> read_json(const std::string& file) {
  const auto bytes = read_file(file, personal_file_bytes_max);
  if (!bytes) {
    return bytes.error();
  }
  const auto text =
      decode_any_text({reinterpret_cast<const char*>(bytes.value().data()), bytes.value().size()});
  try {
    constexpr int depth_max = 8;
    return Json::parse(
        text, [](int depth, auto /*event*/, auto& /*parsed*/) { return depth <= depth_max; });
  } catch (const Json::exception& error) {
    const std::string_view what = error.what();
    const auto place = what.substr(std::min(what.find(" at line "), what.size()));
    return Error{ErrorCode::value_invalid,
                 fmt::format("{} is not valid JSON{}: correct it, or give a file that `hearth "
                             "personal export` wrote",
                             file, place.substr(0, place.find(':')))};
  }
}

Result<std::string> personal_path(const ApiClient& api, const LibraryOptions& options) {
  const auto home = choose_home(api, options.home);
  return home ? Result<std::string>("/homes/" + home.value() + "/personal") : home.error();
}

std::string summary_of(const Json& data) {
  return fmt::format("playlists: {}, marked items: {}", list_at(data, "playlists").size(),
                     list_at(data, "marks").size());
}

/// Calls `send` with runs of `items` that fit a request, and the place of each run.
void divide(const Json& items, const std::function<void(Json, std::size_t)>& send) {
  Json run = Json::array();
  std::size_t bytes = 0;
  std::size_t offset = 0;
  for (const auto& item : items) {
    if (bytes += item.dump().size(); bytes > piece_bytes_max && !run.empty()) {
      const auto count = run.size();
      send(std::exchange(run, Json::array()), std::exchange(offset, offset + count));
      bytes = item.dump().size();
    }
    run.push_back(item);
  }
  send(std::move(run), offset);
}

/// A file that is too large for one request goes in pieces, playlists first.
std::vector<Json> pieces_of(const Json& data) {
  if (!data.is_object() || data.dump().size() <= piece_bytes_max) {
    return std::vector<Json>(1, data);
  }
  std::vector<Json> pieces;
  const auto add = [&](const char* member, Json value) {
    pieces.push_back({{"format", text_at(data, "format")},
                      {"version", number_at(data, "version")},
                      {member, std::move(value)}});
  };
  const auto add_list = [&](const char* member, const Json& list, bool is_one_of_many) {
    divide(list_at(list, "items"), [&](Json items, std::size_t offset) {
      auto piece = list.is_object() ? list : Json::object();
      piece.update({{"items", std::move(items)}, {"offset", offset}});
      add(member, is_one_of_many ? Json::array({std::move(piece)}) : std::move(piece));
    });
  };
  for (const auto& playlist : list_at(data, "playlists")) {
    add_list("playlists", playlist, true);
  }
  divide(list_at(data, "marks"), [&](Json marks, std::size_t) { add("marks", std::move(marks)); });
  add_list("queue", data.value("queue", Json()), false);
  return pieces;
}

void print_imported(const LibraryOptions& options, const Json& data, const Json& missing) {
  if (options.json) {
    fmt::print(options.out, "{}\n", escape_json_controls(Json{{"missing", missing}}.dump()));
    return;
  }
  fmt::print(options.out, "Imported {}.\n", summary_of(data));
  if (!missing.empty()) {
    fmt::print(options.out,
               "These are not in the library. They are kept, and appear when their files do:\n");
  }
  for (const auto& item : missing) {
    const auto artist = text_at(item, "artist");
    fmt::print(options.out, "  {}\n",
               printable(text_at(item, "title") + (artist.empty() ? "" : " · " + artist)));
  }
}

}  // namespace

Result<void> export_playlist(const ApiClient& api, const LibraryOptions& options,
                             const std::string& path, const std::string& file) {
  const auto exported = api.get(path + "/export");
  if (!exported) {
    return exported.error();
  }
  return write_out(options, file,
                   options.json ? escape_json_controls(exported.value().dump()) + '\n'
                                : text_at(exported.value(), "m3u"));
}

Result<void> export_personal(const ApiClient& api, const LibraryOptions& options,
                             const std::string& file) {
  const auto path = personal_path(api, options);
  const auto data = path ? api.get(path.value()) : path.error();
  auto written = data ? write_out(options, file, escape_json_controls(data.value().dump()) + '\n')
                      : data.error();
  if (written && file != "-") {
    fmt::print(stderr, "Exported {}.\n", summary_of(data.value()));
  }
  return written;
}

Result<void> import_personal(const ApiClient& api, const LibraryOptions& options,
                             const std::string& file) {
  const auto read = read_json(file);
  const auto path = read ? personal_path(api, options) : read.error();
  if (!path) {
    return path.error();
  }
  const auto& data = read.value();
  bool has_begun = false;
  Json missing = Json::array();
  std::set<std::string> listed;
  for (const auto& piece : pieces_of(data)) {
    const auto answer = api.send("POST", path.value(), piece);
    if (!answer) {
      return Error{
          answer.error().code,
          fmt::format(
              "cannot import {}: {}{}", file, answer.error().detail,
              has_begun ? ". A part is imported, and importing it again adds nothing twice" : "")};
    }
    has_begun = true;
    for (auto& item : list_at(answer.value(), "missing")) {
      if (listed.insert(item.dump()).second) {
        missing.push_back(std::move(item));
      }
    }
  }
  print_imported(options, data, missing);
  return {};
}

}  // namespace hearth::cli
