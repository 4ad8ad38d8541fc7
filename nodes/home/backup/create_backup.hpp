#pragma once

#include "nodes/home/backup/backup_file.hpp"

#include <filesystem>
#include <stop_token>

namespace hearth::backup {

/// Backs up the home in `data`, which may be running, and writes nothing there. `file` is absolute.
/// Errors: `not_found` (no home), `message_malformed` (a small file is damaged), and those of
/// `RocksEventLog::open` and `write_backup`.
[[nodiscard]] Result<BackupHeader> create_backup(const std::filesystem::path& data,
                                                 const std::filesystem::path& file, WallTime now,
                                                 const std::stop_token& stop = {});

/// Whether `backup` is undamaged, and has all that a new one of the home in `data` would have.
[[nodiscard]] bool is_up_to_date(const std::filesystem::path& backup,
                                 const std::filesystem::path& data, const std::stop_token& stop);

}  // namespace hearth::backup
