#include "nodes/cli/library/personal_commands.hpp"

#include "actors/library/marks/smart_rules.hpp"
#include "messages/base/names.hpp"
#include "messages/base/result.hpp"
#include "messages/base/text.hpp"
#include "messages/home/item_details.hpp"
#include "messages/home/personal_messages.hpp"
#include "nodes/cli/library/transfer_commands.hpp"
#include "storage/input/bounded_file.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <fmt/format.h>

namespace hearth::cli {

namespace {

Result<void> print_changed(const LibraryOptions& options, const Result<Json>& item) {
  HEARTH_TRY(item);
  print_item(options, item.value());
  return {};
}

Result<Json> find_playlist(const ApiClient& api, const std::string& base,
                           const std::string& typed) {
  HEARTH_TRY_VALUE(page, all_pages(api, base + "/views/playlists", ""));
  const auto all = list_at(page, "items").get<std::vector<Json>>();
  for (const auto* field : {"id", "title"}) {
    auto found =
        match_by_name(all, typed, [field](const Json& each) { return text_at(each, field); });
    // One's own playlist keeps its name when somebody shows the family another of that name.
    const auto is_foreign = [](const Json& each) { return each.contains("sharedBy"); };
    if (!std::ranges::all_of(found, is_foreign)) {
      std::erase_if(found, is_foreign);
    }
    if (found.size() == 1) {
      return found.front();
    }
    if (!found.empty()) {
      return Error{
          ErrorCode::value_invalid,
          fmt::format("{} playlists are called \"{}\": give an id from `hearth playlist ls`",
                      found.size(), typed)};
    }
  }
  return Error{ErrorCode::item_unknown,
               fmt::format("no playlist is called \"{}\": see `hearth playlist ls`", typed)};
}

/// Commands find playlists by name, so no playlist but `own_id` may have it, not even a file.
Result<void> check_name_is_free(const ApiClient& api, const std::string& base,
                                const std::string& name, const std::string& own_id = {}) {
  HEARTH_TRY_VALUE(page, all_pages(api, base + "/views/playlists", ""));
  for (const auto& each : list_at(page, "items")) {
    if (text_at(each, "id") != own_id && !each.contains("sharedBy") &&
        name_key(text_at(each, "title")) == name_key(name)) {
      return Error{ErrorCode::name_taken,
                   fmt::format("a playlist called \"{}\" exists: choose another name", name)};
    }
  }
  return {};
}

/// Error: `item_changed` if the playlist changes meanwhile.
Result<Json> write_without(const ApiClient& api, const std::string& base, const std::string& id,
                           const std::vector<std::string>& unwanted) {
  HEARTH_TRY_VALUE(playlist, api.get(base + "/items/" + id));
  HEARTH_TRY_VALUE(page, all_pages(api, base + "/items", "parent=" + id));
  std::vector<std::string> entries;
  for (const auto& entry : list_at(page, "items")) {
    entries.push_back(text_at(entry, "id"));
  }
  auto kept = entries;
  for (const auto& item : unwanted) {
    if (std::ranges::find(entries, item) == entries.end()) {
      return Error{ErrorCode::item_unknown,
                   fmt::format("{} is not in the playlist: see `hearth playlist ls {}`", item, id)};
    }
    std::erase(kept, item);
  }
  Json body{{"items", kept}};
  if (playlist.contains("revision")) {
    body["revision"] = playlist["revision"];
  }
  return api.send("PUT", base + "/playlists/" + id + "/items", body);
}

Result<Json> remove_entries(const ApiClient& api, const std::string& base, const std::string& id,
                            const std::vector<std::string>& unwanted) {
  for (int attempt = 1;; ++attempt) {
    auto written = write_without(api, base, id, unwanted);
    if (written || written.error().code != ErrorCode::item_changed ||
        attempt == home::playlist_edit_attempts_max) {
      return written;
    }
  }
}

Result<Json> create_playlist(const ApiClient& api, const std::string& base,
                             const PlaylistArguments& given) {
  Json body{{"name", given.playlist}, {"items", given.items}};
  if (!given.rules_file.empty()) {
    HEARTH_TRY_VALUE(text, input::read_text(given.rules_file, home::smart_file_bytes_max));
    const auto rules = home::read_smart_file(text);
    if (!rules) {
      return Error{ErrorCode::value_invalid, given.rules_file + ' ' + rules.error().detail};
    }
    body["rules"] = input::json_or_null<Json>(rules.value().json);
    if (ascii_lower(given.rules_file).ends_with(".nsp")) {
      body["rules"].emplace("defaults", "navidrome");
    }
  }
  return api.send("POST", base + "/playlists", body);
}

Result<Json> edit_playlist(const ApiClient& api, const std::string& base, const Json& playlist,
                           PlaylistCommand command, const PlaylistArguments& given) {
  const auto id = text_at(playlist, "id");
  if (text_at(playlist, "collection") != "playlist") {
    return Error{ErrorCode::value_invalid,
                 "this playlist is a file at the home: edit it there, or copy it with `hearth "
                 "playlist create NAME " +
                     id + "`"};
  }
  const auto path = base + "/playlists/" + id;
  switch (command) {
    case PlaylistCommand::add: return api.send("POST", path + "/items", {{"items", given.items}});
    case PlaylistCommand::remove: return remove_entries(api, base, id, given.items);
    case PlaylistCommand::rename:
      HEARTH_TRY(check_name_is_free(api, base, given.new_name, id));
      return api.send("PATCH", path, {{"name", given.new_name}});
    case PlaylistCommand::share:
    case PlaylistCommand::unshare:
      return api.send("PATCH", path, {{"shared", command == PlaylistCommand::share}});
    default: break;
  }
  HEARTH_TRY(api.send("DELETE", path));
  return playlist;
}

}  // namespace

Result<void> run_playlist_command(const ApiClient& api, const LibraryOptions& options,
                                  PlaylistCommand command, const PlaylistArguments& given) {
  if (command == PlaylistCommand::list && given.playlist.empty()) {
    return list_library(api, options, "", false, {"playlists", "", 0});
  }
  HEARTH_TRY_VALUE(home, choose_home(api, options.home));
  const auto base = "/homes/" + home;
  if (command == PlaylistCommand::create) {
    HEARTH_TRY(check_name_is_free(api, base, given.playlist));
    return print_changed(options, create_playlist(api, base, given));
  }
  HEARTH_TRY_VALUE(playlist, find_playlist(api, base, given.playlist));
  if (command == PlaylistCommand::write) {
    return export_playlist(api, options, base + "/playlists/" + text_at(playlist, "id"),
                           given.file);
  }
  return command == PlaylistCommand::list
             ? list_library(api, options, text_at(playlist, "id"), false)
             : print_changed(options, edit_playlist(api, base, playlist, command, given));
}

Result<void> set_favourite(const ApiClient& api, const LibraryOptions& options,
                           const std::string& item, bool is_favourite) {
  HEARTH_TRY_VALUE(home, choose_home(api, options.home));
  const auto path = "/homes/" + home + "/items/" + percent_encoded(item) + "/favourite";
  return print_changed(options, api.send(is_favourite ? "PUT" : "DELETE", path));
}

}  // namespace hearth::cli
