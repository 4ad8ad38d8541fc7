#include "nodes/home/backup/backup_folder.hpp"

#include "nodes/common/support/config/home_choices.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <algorithm>
#include <chrono>
#include <functional>
#include <system_error>
#include <tuple>
#include <utility>

namespace hearth::backup {

namespace fs = std::filesystem;

std::string folder_name_of(const NodeId& home) {
  return "home-" + to_text(home).substr(0, 16);
}

fs::path backup_folder(const fs::path& data) {
  const auto chosen = choice_or_fallback(data / backup_folder_file);
  return chosen.empty() ? data / "backups" : fs::path(chosen);
}

Result<void> choose_backup_folder(const fs::path& data, const fs::path& chosen,
                                  const NodeId& home) {
  const bool is_default = chosen / "" == data / "backups" / "";
  const auto own = is_default ? data / "backups" : chosen / folder_name_of(home);
  if (chosen.empty() || (own == backup_folder(data) && read_choice(data / backup_folder_file))) {
    return {};
  }
  if (const auto above = (chosen / "").parent_path().parent_path(); !is_there(above)) {
    return Error{ErrorCode::not_found, "the folder " + above.string() + " is missing"};
  }
  const auto made = make_folder(own);
  return made ? save_choice(data / backup_folder_file, is_default ? "" : own.string()) : made;
}

std::vector<ListedBackup> list_backups(const std::vector<fs::path>& folders) {
  std::vector<ListedBackup> listed;
  for (const auto& folder : folders) {
    for (const auto& path : entries_of(folder)) {
      if (path.native().ends_with(backup_suffix)) {
        const auto header = read_backup_header(path);
        listed.push_back({path, header ? std::optional(header.value()) : std::nullopt});
      }
    }
  }
  const auto future = wall_now() + std::chrono::hours(1);
  std::ranges::sort(listed, std::greater<>(), [future](const ListedBackup& each) {
    const auto time = each.header ? each.header->made_at : WallTime{};
    return std::tuple(each.header.has_value(), time < future, time);
  });
  return listed;
}

Result<void> check_backup_folder(const fs::path& data) {
  if (read_choice(data / backup_folder_file)) {
    return {};
  }
  return Error{ErrorCode::not_found,
               "the home cannot tell where its backups are, because the file backup_folder in its "
               "data folder cannot be used: name a backup file or folder to `hearth backup "
               "restore`, and look in the data folder's backups/ too"};
}

std::vector<ListedBackup> backups_of(const fs::path& data) {
  if (!check_backup_folder(data)) {
    return {};  // The newest may be in the folder that it named.
  }
  std::vector<fs::path> folders{data / "backups"};
  if (const auto chosen = backup_folder(data); chosen != folders.front()) {
    if (!is_there(chosen)) {
      return {};  // Those from before it was chosen may be years old, and are not the newest.
    }
    folders.push_back(chosen);
  }
  return list_backups(folders);
}

std::optional<Backup> first_good_backup(const std::vector<ListedBackup>& listed,
                                        const std::optional<NodeId>& home) {
  for (const auto& [path, header] : listed) {
    if (header && header->home == home.value_or(header->home)) {
      if (auto backup = read_backup(path)) {
        return std::move(backup.value());
      }
    }
  }
  return std::nullopt;
}

void prune_backups(const fs::path& newest, const NodeId& home) {
  std::error_code ignored;
  std::size_t kept = 1;
  const auto name = newest.filename().string();
  const auto prefix = name.substr(0, name.find_first_of("0123456789"));
  const auto kept_max = prefix == revocation_prefix ? 2 : generations_kept;
  for (const auto& [path, header] : list_backups({newest.parent_path()})) {
    // A backup that the owner has named is theirs to delete.
    const bool is_ours =
        header && header->home == home && path.stem() == prefix + time_for_name(header->made_at);
    if (is_ours && path != newest && ++kept > kept_max) {
      fs::remove(path, ignored);
    }
  }
  for (const auto& path : entries_of(newest.parent_path())) {
    if (path.native().ends_with("Z" + std::string(backup_suffix) + ".new")) {
      fs::remove(path, ignored);
    }
  }
}

}  // namespace hearth::backup
