#include "nodes/cli/backup/commands.hpp"

#include "actors/library/entries/item_id.hpp"
#include "messages/base/result.hpp"
#include "nodes/cli/role_flags.hpp"
#include "nodes/common/process/running_nodes.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/folder_mark.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/backup/backup_folder.hpp"
#include "nodes/home/backup/create_backup.hpp"
#include "nodes/home/backup/damage.hpp"
#include "nodes/home/backup/restore.hpp"
#include "nodes/home/roles/home_folder.hpp"
#include "nodes/home/roles/setup_wiring.hpp"

#include <CLI/CLI.hpp>
#include <fmt/format.h>
#include <memory>
#include <string>
#include <system_error>
#include <vector>

namespace hearth::cli {
namespace {

namespace fs = std::filesystem;

struct BackupFlags {
  std::string data;
  std::string file;
  std::vector<std::string> media;
  bool keeps_access = false;
  bool is_without_backup = false;
  bool json = false;
};

Result<void> create_home_backup(const BackupFlags& flags, const fs::path& data) {
  HEARTH_TRY_VALUE(file, absolute_path(flags.file));
  if (const auto made = backup::create_backup(data, file, wall_now()); !made) {
    return backup::with_damage_remedy(made.error(), data);
  }
  if (flags.json) {
    fmt::print("{}\n", json_object({{"data", json_text(data.string())},
                                    {"file", json_text(file.string())}}));
    return {};
  }
  fmt::print("The home in {} is backed up in {}.\nThat file holds its keys, so keep it private.\n",
             printable(data.string()), printable(file.string()));
  return {};
}

/// Gives a restored home the folders `media`, and adds a note on each that is not on this PC.
Result<void> point_to_media(const fs::path& data, const std::vector<fs::path>& media,
                            std::vector<std::string>& notes) {
  if (!media.empty()) {
    HEARTH_TRY(save_served_folders(data, media));
    HEARTH_TRY(end_first_run(data));
    HomeOptions options;
    options.node.data = data;
    options.media = media;
    forget_replaced_folders(options);
  }
  for (const auto& folder : served_folders(data)) {
    if (!is_there(folder)) {
      notes.push_back(
          fmt::format("The media folder {} is not here: connect its disk, or name all folders with "
                      "`hearth home --media`.",
                      folder.string()));
    }
  }
  return {};
}

Result<void> restore_home_backup(const BackupFlags& flags, const fs::path& data) {
  std::vector<fs::path> media;
  for (const auto& folder : flags.media) {
    const auto absolute = absolute_path(folder);
    if (std::error_code ignored; !absolute || !fs::is_directory(absolute.value(), ignored)) {
      return Error{ErrorCode::value_invalid, "--media: no such folder: " + folder};
    }
    media.emplace_back(home::media_folder_named(absolute.value().string()));
  }
  HEARTH_TRY_VALUE(
      told, backup::restore_home({data, flags.file, flags.keeps_access, flags.is_without_backup}));
  auto pointed = point_to_media(data, media, told);
  std::vector<std::string> notes;
  for (const auto& sentence : told) {
    if (flags.json) {
      notes.push_back(json_text(sentence));
    } else {
      fmt::print("{}\n", printable(sentence));
    }
  }
  if (flags.json) {
    fmt::print("{}\n",
               json_object({{"data", json_text(data.string())}, {"notes", json_array(notes)}}));
  }
  return pointed;
}

Result<void> require_home_folder(const fs::path& data) {
  if (!backup::is_home_folder(data)) {
    return Error{ErrorCode::not_found,
                 data.string() + " is not the data folder of a home: name it with --data"};
  }
  return {};
}

/// Only the user who can read the home's token can do this, and so no login that the copy holds.
Result<void> confirm_copied_folder(const BackupFlags& flags, const fs::path& data) {
  HEARTH_TRY(require_home_folder(data));
  const bool was_copy = backup::is_copied_folder(data);
  HEARTH_TRY(backup::is_new_copy(data) ? backup::forget_mark(data) : remove_file(data / "copied"));
  if (flags.json) {
    fmt::print("{}\n", json_object({{"data", json_text(data.string())},
                                    {"confirmed", json_bool(was_copy)}}));
  } else {
    fmt::print("{}\n",
               was_copy ? "The data folder is confirmed. Its logins, links and app passwords work."
                        : "The data folder is no copy, so there is nothing to confirm.");
  }
  return {};
}

Result<void> list_home_backups(const BackupFlags& flags, const fs::path& data) {
  HEARTH_TRY(require_home_folder(data));
  HEARTH_TRY(backup::check_backup_folder(data));
  const auto folder = backup::backup_folder(data).string();
  std::vector<std::string> rows;
  for (const auto& [path, header] : backup::backups_of(data)) {
    const bool is_good = backup::read_backup(path).ok();
    const auto time = header ? time_text(header->made_at) : "";
    std::error_code unknown;
    const auto size = fs::file_size(path, unknown);
    const auto bytes = unknown ? 0 : size;
    rows.push_back(flags.json ? json_object({{"file", json_text(path.string())},
                                             {"madeAt", json_text_or_null(time)},
                                             {"bytes", std::to_string(bytes)},
                                             {"good", json_bool(is_good)}})
                              : fmt::format("{:<20}  {:<7}  {:>7} kB  {}\n", time,
                                            is_good ? "good" : "damaged", (bytes + 999) / 1000,
                                            printable(path.string())));
  }
  if (flags.json) {
    fmt::print("{}\n", json_object({{"folder", json_text(folder)}, {"backups", json_array(rows)}}));
    return {};
  }
  for (const auto& row : rows) {
    fmt::print("{}", row);
  }
  if (rows.empty()) {
    write_stderr(fmt::format("There is no backup in {}{}.\n", printable(folder),
                             is_there(folder) ? "" : ", or its disk is not connected"));
  }
  return {};
}

}  // namespace

Result<fs::path> home_data_folder(const std::string& given) {
  if (!given.empty()) {
    return absolute_path(given);
  }
  const auto running = running_nodes("home");
  if (!running || running.value().empty()) {
    return data_folder_of("home", {});
  }
  if (running.value().size() > 1) {
    return Error{ErrorCode::value_invalid,
                 "several homes run: name one with --data: " + folders_of(running.value())};
  }
  return running.value().front().data;
}

void add_backup_commands(CLI::App& app, Invocation& invocation) {
  auto* group = app.add_subcommand("backup", "Back a home up, restore it, or move it to a new PC");
  group->require_subcommand(1);
  const auto flags = std::make_shared<BackupFlags>();
  const auto add = [&](const char* name, const char* help, auto action) {
    auto* command = group->add_subcommand(name, help);
    command->add_option("--data", flags->data,
                        "The home's data folder [that of your running home, or the usual one]");
    command->add_flag("--json", flags->json, "Print JSON");
    command->callback([flags, action, &invocation] {
      const auto data = home_data_folder(flags->data);
      report(invocation, data ? action(*flags, data.value()) : data.error());
    });
    return command;
  };
  add("create", "Write a backup of a running or stopped home", create_home_backup)
      ->add_option("file", flags->file, "File to write. It will hold the home's keys")
      ->required();
  auto* restore =
      add("restore", "Restore a stopped home, or move one into a new folder", restore_home_backup);
  auto* file = restore->add_option("file", flags->file,
                                   "A backup, or a folder of them [the newest good daily backup]");
  restore->add_flag("--keep-access", flags->keeps_access,
                    "Keep logins, links, app passwords and the API token, even if some may have "
                    "been revoked since the backup");
  restore->add_option("--media", flags->media, "A media folder on this PC; name all of them")
      ->allow_extra_args(false);
  restore
      ->add_flag("--without-backup", flags->is_without_backup,
                 "Keep what is intact in a damaged home that has no backup, and give up the rest")
      ->excludes(file);
  add("confirm", "Resume the logins and links of a data folder that was moved or copied",
      confirm_copied_folder);
  add("ls", "List and verify a home's daily backups", list_home_backups)->alias("list");
}

}  // namespace hearth::cli
