#pragma once
// The file that holds a backup. docs/dev/formats/backup.md has the bytes.

#include "messages/base/ids.hpp"
#include "nodes/home/backup/home_files.hpp"
#include "storage/event_log.hpp"

#include <cstdint>
#include <filesystem>
#include <functional>
#include <stop_token>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::backup {

struct BackupHeader {
  NodeId home = {};
  WallTime made_at{};
  storage::BatchNumber last_batch = 0;
  WallTime folder_since{};  ///< See `folder_since` in folder_mark.hpp.
  std::string data = {};    ///< The path of the data folder.
};

/// Backup is all of a backup but the streams of its log.
struct Backup {
  std::filesystem::path path;
  BackupHeader header = {};
  HomeFiles files = {};
};

enum class EntryKind : std::uint8_t { header = 1, file = 2, stored = 3 };

struct BackupEntry {
  EntryKind kind = EntryKind::header;
  std::string_view key;
  BytesView value;
};

/// Takes an entry, which lives only during the call.
using EntryVisitor = std::function<Result<void>(const BackupEntry&)>;

/// Inflates a frame of `plain_bytes` one entry at a time, and checks the sizes of each before it
/// takes memory for them. Without `with_stored`, the entries of the log come with empty values.
/// Errors: `message_malformed`, and those of `visit`.
[[nodiscard]] Result<void> visit_entries(BytesView packed, std::uint64_t plain_bytes,
                                         bool with_stored, const EntryVisitor& visit);

/// Takes a key and a value of the log as they are stored.
using StoredVisitor = storage::LogReader::RowVisitor;

/// Writes `backup` and the pairs that `streams` shows to its visitor, reads it all back from the
/// disk, and only then puts it at `backup.path`. It replaces no file but a backup.
/// Errors: `already_exists`, `stopping`, those of `streams`, of writing and of `read_backup`.
[[nodiscard]] Result<void> write_backup(
    const Backup& backup, const std::function<Result<void>(const StoredVisitor&)>& streams,
    const std::stop_token& stop);

/// Reads and verifies all of it. `visit` may be empty, and may see pairs before damage is found.
/// Errors: `message_malformed`, `format_newer`, `stopping`, those of reading and of `visit`.
[[nodiscard]] Result<Backup> read_backup(const std::filesystem::path& path,
                                         const StoredVisitor& visit = {},
                                         const std::stop_token& stop = {});

/// Reads only the beginning. Errors: as `read_backup`.
[[nodiscard]] Result<BackupHeader> read_backup_header(const std::filesystem::path& path);

}  // namespace hearth::backup
