#pragma once

#include "messages/base/result.hpp"

#include <filesystem>
#include <string>
#include <vector>

namespace hearth::backup {

struct RestoreWish {
  std::filesystem::path data;  ///< Absolute.
  /// A backup, or a folder of them. Empty: the home's own backup folders.
  std::filesystem::path source = {};
  bool keeps_access = false;       ///< Credentials stay even if some may have been revoked.
  bool is_without_backup = false;  ///< Only what is intact in `data` is kept.
  bool is_from_app = false;        ///< The report then offers no flag of the command.
};

/// The newest good backup in `folder`, or in its subfolders for backups.
/// Errors: `not_found`, and `value_invalid` if it has those of several homes.
[[nodiscard]] Result<std::filesystem::path> newest_backup_below(
    const std::filesystem::path& folder);

/// Restores a stopped home, or moves one into a folder that has none or an unused one. Nothing is
/// changed unless the whole backup is intact. Returns sentences that tell the owner what happened.
/// Errors: `in_use`, `wrong_role`, `already_exists` (another home), `not_found` (no good backup),
/// `not_readable`, and those of `read_backup` and of writing.
[[nodiscard]] Result<std::vector<std::string>> restore_home(const RestoreWish& wish);

/// Keeps the stopped home in `data` from giving a folder an id that its catalogue has forgotten.
/// Errors: those of the log.
[[nodiscard]] Result<void> draw_id_salt(const std::filesystem::path& data);

/// Replaces the damaged log of a stopped home if that loses nothing but what a scan rebuilds.
/// Returns a sentence for the owner. Errors: `log_corrupt` if more would be lost, and those of
/// `DataFolder::open` and of writing.
[[nodiscard]] Result<std::string> salvage_log(const std::filesystem::path& data);

}  // namespace hearth::backup
