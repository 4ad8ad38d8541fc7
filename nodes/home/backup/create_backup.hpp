#pragma once

#include "nodes/home/backup/backup_file.hpp"
#include "storage/event_log.hpp"

#include <filesystem>
#include <stop_token>

namespace hearth::storage {
class RocksEventLog;
}

namespace hearth::backup {

/// Backs up the home in `data`, which may be running, and writes nothing there. `file` is absolute.
/// The home's own process passes its `running` log, because opening it again would take memory.
/// Errors: `not_found` (no home), `message_malformed` (a small file is damaged), and those of
/// `RocksEventLog::open` and `write_backup`.
[[nodiscard]] Result<BackupHeader> create_backup(const std::filesystem::path& data,
                                                 const std::filesystem::path& file, WallTime now,
                                                 const std::stop_token& stop = {},
                                                 const storage::RocksEventLog* running = nullptr);

/// Whether `backup` is undamaged, and has all that a new one of the home in `data` would have.
[[nodiscard]] bool is_up_to_date(const std::filesystem::path& backup,
                                 const std::filesystem::path& data, storage::BatchNumber last_batch,
                                 const std::stop_token& stop);

}  // namespace hearth::backup
