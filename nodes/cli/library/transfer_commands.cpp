#include "nodes/cli/library/transfer_commands.hpp"

#include "messages/base/outside_text.hpp"
#include "nodes/cli/library/import_file.hpp"
#include "nodes/cli/library/output_file.hpp"
#include "nodes/common/support/terminal.hpp"
#include "storage/input/bounded_json.hpp"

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
  auto out = OutputFile::create(file);
  auto done =
      out ? out.value().write({reinterpret_cast<const std::uint8_t*>(text.data()), text.size()})
          : out.error();
  done = done ? out.value().finish() : done;
  if (done && options.json) {
    const Json written{{"file", file}, {"bytes", text.size()}};
    fmt::print(options.out, "{}\n",
               escape_json_controls(written.dump(-1, ' ', false, Json::error_handler_t::replace)));
  }
  return done;
}

Result<std::string> personal_path(const ApiClient& api, const LibraryOptions& options) {
  const auto home = choose_home(api, options.home);
  return home ? Result<std::string>("/homes/" + home.value() + "/personal") : home.error();
}

std::string summary_of(std::size_t playlists, std::size_t marks) {
  return fmt::format("playlists: {}, marked items: {}", playlists, marks);
}

/// MissingItems lists each item once. It keeps them as text, which takes a fifth of the memory.
class MissingItems {
 public:
  void add(const Json& item) {
    if (const auto [at, is_new] = texts_.insert(item.dump()); is_new) {
      in_order_.emplace_back(*at);
    }
  }

  void print_json(const LibraryOptions& options) const {
    const char* separator = "";
    fmt::print(options.out, "{{\"missing\":[");
    for (const auto text : in_order_) {
      fmt::print(options.out, "{}{}", std::exchange(separator, ","), escape_json_controls(text));
    }
    fmt::print(options.out, "]}}\n");
  }

  void print_lines(const LibraryOptions& options) const {
    if (!in_order_.empty()) {
      fmt::print(options.out,
                 "These are not in the library. They are kept, and appear when their files do:\n");
    }
    for (const auto text : in_order_) {
      const auto item = input::json_or_null<Json>(text);
      const auto artist = text_at(item, "artist");
      fmt::print(options.out, "  {}\n",
                 printable(text_at(item, "title") + (artist.empty() ? "" : " · " + artist)));
    }
  }

 private:
  std::set<std::string> texts_;
  std::vector<std::string_view> in_order_;
};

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
    fmt::print(stderr, "Exported {}.\n",
               summary_of(list_at(data.value(), "playlists").size(),
                          list_at(data.value(), "marks").size()));
  }
  return written;
}

Result<void> import_personal(const ApiClient& api, const LibraryOptions& options,
                             const std::string& file) {
  const auto text = read_import_file(file);
  const auto path = text ? personal_path(api, options) : text.error();
  if (!path) {
    return path.error();
  }
  bool has_begun = false;
  MissingItems missing;
  const auto sent = send_in_pieces(text.value(), [&](const Json& piece) -> Result<void> {
    const auto answer = api.send("POST", path.value(), piece);
    if (!answer) {
      return answer.error();
    }
    has_begun = true;
    for (const auto& item : list_at(answer.value(), "missing")) {
      missing.add(item);
    }
    return {};
  });
  if (!sent) {
    return Error{
        sent.error().code,
        fmt::format(
            "cannot import {}: {}{}", file, sent.error().detail,
            has_begun ? ". A part is imported, and importing it again adds nothing twice" : "")};
  }
  if (options.json) {
    missing.print_json(options);
  } else {
    fmt::print(options.out, "Imported {}.\n",
               summary_of(sent.value().playlists, sent.value().marks));
    missing.print_lines(options);
  }
  return {};
}

}  // namespace hearth::cli
