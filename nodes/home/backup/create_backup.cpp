#include "nodes/home/backup/create_backup.hpp"

#include "messages/base/result.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/folder_mark.hpp"
#include "nodes/home/backup/home_log.hpp"

#include <fmt/format.h>
#include <memory>
#include <utility>

namespace hearth::backup {

namespace fs = std::filesystem;

namespace {

Result<std::unique_ptr<HomeLog>> open_whole_log(const fs::path& data) {
  HEARTH_TRY_VALUE(log, HomeLog::open(data, storage::LogAccess::read));
  for (const auto stream : {catalogue_stream, trust_stream, personal_stream, access_stream}) {
    HEARTH_TRY(log->check_records(stream));
  }
  return std::move(log);
}

}  // namespace

Result<BackupHeader> create_backup(const fs::path& data, const fs::path& file, WallTime now,
                                   const std::stop_token& stop,
                                   const storage::RocksEventLog* running) {
  if (!is_home_folder(data)) {
    const auto role = role_of_folder(data);
    return role || role.error().code == ErrorCode::not_found
               ? Error{ErrorCode::not_found,
                       data.string() + " is not the data folder of a home: name it with --data"}
               : role.error();
  }
  // Damage must not push the good backups out.
  if (const auto damaged = damaged_files(data); !damaged.empty()) {
    return Error{ErrorCode::message_malformed, (data / damaged.front()).string() + " is damaged"};
  }
  HEARTH_TRY_VALUE(identity, load_identity(data / "identity"));
  HEARTH_TRY_VALUE(files, read_home_files(data));
  HEARTH_TRY_VALUE(opened,
                   running == nullptr ? open_whole_log(data) : Result(std::unique_ptr<HomeLog>()));
  const auto& log = running != nullptr ? *running : opened->log();
  const Backup backup{file,
                      {identity.id, now, log.last_batch(), folder_since(data), data.string()},
                      std::move(files)};
  HEARTH_TRY(write_backup(
      backup, [&log](const StoredVisitor& visit) { return log.visit_stored({}, visit); }, stop));
  return backup.header;
}

bool is_up_to_date(const fs::path& backup, const fs::path& data, storage::BatchNumber last_batch,
                   const std::stop_token& stop) {
  const auto header = read_backup_header(backup);
  if (!header || last_batch != header.value().last_batch ||
      header.value().folder_since != folder_since(data)) {
    return false;
  }
  const auto whole = read_backup(backup, {}, stop);
  const auto files = read_home_files(data);
  return whole && files && whole.value().files == files.value();
}

}  // namespace hearth::backup
