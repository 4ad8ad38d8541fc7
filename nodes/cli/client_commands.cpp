#include "messages/home/views.hpp"
#include "nodes/cli/account/secret_input.hpp"
#include "nodes/cli/api_command.hpp"
#include "nodes/cli/command.hpp"
#include "nodes/cli/library/get_command.hpp"
#include "nodes/cli/library/library_commands.hpp"
#include "nodes/cli/library/open_command.hpp"
#include "nodes/cli/library/path_command.hpp"
#include "nodes/cli/library/personal_commands.hpp"
#include "nodes/cli/library/transfer_commands.hpp"
#include "nodes/common/client/connection.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <csignal>
#include <cstdlib>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <unistd.h>

namespace hearth::cli {

namespace {

struct ClientFlags {
  ConnectionOptions connection;
  ListChoice list;
  GetOptions get;
  OpenOptions open;
  std::string container;
  std::string item;
  std::string home;
  std::vector<std::string> words;
  bool recursive = false;
};

/// Ctrl-C while a file is written.
void leave_part(int /*signal*/) {
  constexpr std::string_view line = "hearth: interrupted; what came so far is kept in FILE.part\n";
  [[maybe_unused]] const auto written = ::write(STDERR_FILENO, line.data(), line.size());
  ::_exit(static_cast<int>(ExitCode::interrupted));
}

void add_list_choice(CLI::App& command, ListChoice& list) {
  std::string views;
  for (const auto& each : home::view_names) {
    views += (views.empty() ? "One of " : ", ") + std::string(each.name);
  }
  command.add_option("--view", list.view, views);
  command.add_option("--sort", list.sort, "Such as title, or artist,-date");
  command.add_option("--limit", list.limit, "Only the first so many")->check(CLI::Range(1, 500));
}

void add_library_commands(CLI::App& app, Invocation& invocation,
                          const std::shared_ptr<ClientFlags>& flags) {
  auto* group = app.add_subcommand("library", "Look at what a home holds");
  group->require_subcommand(1);
  const auto add = [&](const char* name, const char* help, ApiAction action) {
    return add_api_command(*group, invocation, {name, help}, std::move(action));
  };

  auto* list =
      add("ls", "List the root, a folder or a view", [flags](const auto& api, const auto& options) {
        return list_library(api, options, flags->container, flags->recursive, flags->list);
      });
  list->add_option("container", flags->container, "Id of a folder, album, artist or playlist");
  list->add_flag("--recursive,-r", flags->recursive, "And all that is below it, with paths");
  add_list_choice(*list, flags->list);

  auto* search =
      add("search", "Search tags and file names", [flags](const auto& api, const auto& options) {
        std::string query;
        for (const auto& word : flags->words) {
          query += (query.empty() ? "" : " ") + word;
        }
        return search_library(api, options, query, flags->list);
      });
  search->add_option("query", flags->words, "Words, in any order")->required();
  add_list_choice(*search, flags->list);

  auto* show = add("show", "Show one item", [flags](const auto& api, const auto& options) {
    return show_item(api, options, flags->item);
  });
  auto* mark = add("favourite", "Mark a favourite", [flags](const auto& api, const auto& options) {
    return set_favourite(api, options, flags->item, true);
  });
  auto* unmark =
      add("unfavourite", "Unmark a favourite", [flags](const auto& api, const auto& options) {
        return set_favourite(api, options, flags->item, false);
      });
  for (auto* command : {show, mark, unmark}) {
    command->add_option("item", flags->item, "Its id")->required();
  }

  add("status", "Show the scan, what it passed over, and missing drives", show_library_status);
  add("rescan", "Look for new, changed and removed files, and wait", rescan_library);
}

void add_playlist_commands(CLI::App& app, Invocation& invocation) {
  auto* group = app.add_subcommand("playlist", "Keep playlists at a home");
  group->require_subcommand(1);
  const auto given = std::make_shared<PlaylistArguments>();
  const auto add = [&](const char* name, const char* help, PlaylistCommand command) {
    auto* added = add_api_command(*group, invocation, {name, help},
                                  [given, command](const auto& api, const auto& options) {
                                    return run_playlist_command(api, options, command, *given);
                                  });
    added->add_option("playlist", given->playlist, "Its name or id")
        ->required(command != PlaylistCommand::list);
    return added;
  };
  const auto* ids = "Ids of files, albums or folders";
  add("ls", "List the playlists, or the entries of one", PlaylistCommand::list);
  auto* create = add("create", "Create a playlist", PlaylistCommand::create);
  create
      ->add_option("--rules", given->rules_file, "An .nsp file with the rules of a smart playlist")
      ->excludes(create->add_option("items", given->items, ids));
  add("share", "Show a playlist to the family", PlaylistCommand::share);
  add("unshare", "Keep a playlist to yourself again", PlaylistCommand::unshare);
  add("add", "Append to a playlist", PlaylistCommand::add)
      ->add_option("items", given->items, ids)
      ->required();
  add("remove", "Take entries out of a playlist", PlaylistCommand::remove)
      ->add_option("items", given->items, "Ids of files")
      ->required();
  add("rename", "Rename a playlist", PlaylistCommand::rename)
      ->add_option("name", given->new_name, "The new name")
      ->required();
  add("delete", "Delete a playlist", PlaylistCommand::erase);
  add("export", "Write a playlist as M3U, with the paths of its files", PlaylistCommand::write)
      ->add_option("file,-o,--output", given->file, "Such as Sunday.m3u8 [standard output]");
}

void add_import_command(CLI::App& group, Invocation& invocation) {
  const auto given = std::make_shared<ImportWish>();
  const auto password_file = std::make_shared<std::string>();
  const auto run = [given, password_file](const ApiClient& api,
                                          const LibraryOptions& options) -> Result<void> {
    auto wish = *given;
    if (wish.file.starts_with("http://") || wish.file.starts_with("https://")) {
      wish.server = std::exchange(wish.file, {});
    }
    if (wish.file.empty() && wish.server.empty() && !wish.reads_nfo) {
      return missing_import_source();
    }
    if (wish.file.empty() && wish.server.empty() != wish.user.empty()) {
      return Error{ErrorCode::value_invalid, "give a server's URL and --user together"};
    }
    if (!wish.server.empty()) {
      const auto typed = account::read_secret(
          *password_file, {"typing the password", "Password at that server: ", "--password-file"});
      if (!typed) {
        return typed.error();
      }
      wish.password = typed.value().substr(0, typed.value().find_first_of("\r\n"));
    }
    return import_personal(api, options, wish);
  };
  auto* command = add_api_command(
      group, invocation, {"import", "Add history and playlists from elsewhere, and remove nothing"},
      run);
  auto* source = command->add_option(
      "file", given->file, "JSON, Library.xml, a Plex or Jellyfin database, or a Subsonic URL");
  command->add_option("--user", given->user, "The user name at that server or in that database");
  command->add_option("--password-file", *password_file, "File with its password, or - for stdin");
  command->add_flag("--nfo", given->reads_nfo, "Take the watched marks and positions of NFO files")
      ->excludes(source);
  add_person_option(*command, given->person, "Whose data it is [yours]");
  command->add_flag("--preview,--dry-run", given->is_preview, "Only say what matches");
}

void add_personal_commands(CLI::App& app, Invocation& invocation) {
  auto* group =
      app.add_subcommand("personal", "Export or import playlists, favourites and history");
  group->require_subcommand(1);
  const auto file = std::make_shared<std::string>();
  add_api_command(
      *group, invocation, {"export", "Write all your personal data as JSON"},
      [file](const auto& api, const auto& options) { return export_personal(api, options, *file); })
      ->add_option("file", *file, "The file to write, or - for standard output")
      ->required();
  add_import_command(*group, invocation);
}

}  // namespace

void add_client_commands(CLI::App& app, Invocation& invocation) {
  const auto flags = std::make_shared<ClientFlags>();

  add_api_command(app, invocation,
                  {"homes", "List the homes of the household, and those shared with it", false},
                  list_homes);
  add_api_command(app, invocation,
                  {"path", "Show whether streams go direct or through a relay, and why", false},
                  [flags](const ApiClient& api, LibraryOptions options) {
                    options.home = flags->home;
                    return show_paths(api, options);
                  })
      ->add_option("home,--home", flags->home, "Id or name of a home, or NAME@ACCOUNT [all]");
  add_library_commands(app, invocation, flags);
  add_playlist_commands(app, invocation);
  add_personal_commands(app, invocation);

  auto* open = app.add_subcommand("open", "Print the login link and open it in a browser");
  add_gateway_choice(*open, flags->connection);
  open->add_flag("--no-browser", flags->open.no_browser, "Only print the link");
  open->add_flag("--json", flags->open.json, "Print JSON");
  open->callback([&invocation, flags] {
    // The page needs a gateway that outlives this command, so a device's own keys do not help.
    auto found = find_connection(flags->connection, process_environment);
    if (!found && found.error().detail.starts_with("no gateway or home")) {
      found =
          Error{found.error().code,
                "no gateway or home of yours runs here: `hearth start` starts and opens the home"};
    }
    report(invocation,
           found ? open_page(found.value(), flags->open, process_environment) : found.error());
  });

  const auto fetch = [flags](const ApiClient& api, const LibraryOptions& options) {
    if (const auto& file = flags->get.output; !file.empty() && file != "-") {
      std::signal(SIGINT, leave_part);
    }
    flags->get.home = options.home;
    flags->get.json = options.json;
    return get_item(api, flags->get);
  };
  auto* get = add_api_command(app, invocation, {"get", "Fetch the bytes of an item"}, fetch);
  get->add_option("item", flags->get.item, "Its id")->required();
  get->add_option("-o,--output", flags->get.output, "File to write; - is standard output");
  get->add_option("--range", flags->get.range, "A-B, both included, in bytes");
  get->get_option("--json")->description("With -o: print what was written");
}

}  // namespace hearth::cli
