#pragma once
// Where a home's daily backups are: in `backups` in its data folder, or in a folder of its own
// below the one that its owner has chosen. The file `backup_folder` remembers the latter.

#include "nodes/home/backup/backup_file.hpp"

#include <cstddef>
#include <filesystem>
#include <optional>
#include <vector>

namespace hearth::backup {

inline constexpr const char* backup_folder_file = "backup_folder";
inline constexpr std::size_t generations_kept = 7;
/// Starts the name of a backup that the owner has asked for in the app.
inline constexpr const char* manual_prefix = "manual-";
/// Starts the name of a backup that follows a revocation. Only the last two are kept.
inline constexpr const char* revocation_prefix = "revocation-";

/// The name of the home's own folder below a chosen backup folder.
[[nodiscard]] std::string folder_name_of(const NodeId& home);

/// The folder that new backups go to.
[[nodiscard]] std::filesystem::path backup_folder(const std::filesystem::path& data);

/// Remembers `chosen`, unless it is empty or known, and makes the home's folder in it. That folder
/// is never made again, because its absence means that its disk is not mounted.
/// Errors: `not_found` (the folder above `chosen` is missing), and those of writing.
[[nodiscard]] Result<void> choose_backup_folder(const std::filesystem::path& data,
                                                const std::filesystem::path& chosen,
                                                const NodeId& home);

struct ListedBackup {
  std::filesystem::path path;
  std::optional<BackupHeader> header;  ///< Nothing if it cannot be read.

  [[nodiscard]] bool follows_revocation() const {
    return path.filename().native().starts_with(revocation_prefix);
  }
};

/// The backups in `folders`, the newest first. Those dated in the future come after the others.
[[nodiscard]] std::vector<ListedBackup> list_backups(
    const std::vector<std::filesystem::path>& folders);

/// Errors: `not_found` if the remembered folder of the backups is damaged or unreadable.
[[nodiscard]] Result<void> check_backup_folder(const std::filesystem::path& data);
/// Likewise for the home in `data`, with those that it made before another folder was chosen.
[[nodiscard]] std::vector<ListedBackup> backups_of(const std::filesystem::path& data);

/// The first of `listed` that passes verification and is of `home`, if that is given.
[[nodiscard]] std::optional<Backup> first_good_backup(const std::vector<ListedBackup>& listed,
                                                      const std::optional<NodeId>& home);

/// Deletes the oldest backups of the kind of `newest`, and what a crash has left of one. Each kind
/// is counted apart, so that neither a button nor a revocation can push the past week out.
void prune_backups(const std::filesystem::path& newest, const NodeId& home);

}  // namespace hearth::backup
