#include "nodes/home/backup/restore_plan.hpp"

#include "nodes/common/settings/node_settings.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/backup/folder_mark.hpp"
#include "nodes/home/backup/revocation_record.hpp"

#include <utility>

namespace hearth::backup {
namespace {

/// Whether the folder has gone on from the backup: the backup was made in it, or before it began.
bool continues_backup(const FolderSurvey& folder, const BackupHeader& backup) {
  const auto since = folder_since(folder.data);
  const bool is_made_here = backup.folder_since == since;
  return folder.home ? is_made_here || backup.made_at <= since
                     : is_made_here && since != WallTime{};
}

}  // namespace

bool FolderSurvey::can_be_salvaged() const {
  return is_complete && intact.contains(trust_stream) && intact.contains(personal_stream) &&
         intact.contains(access_stream);
}

Result<FolderSurvey> survey_folder(const std::filesystem::path& data) {
  FolderSurvey folder{data};
  if (const auto identity = load_identity(data / "identity")) {
    folder.home = identity.value().id;
  }
  folder.damaged_files = damaged_files(data);
  auto opened = HomeLog::open(data, storage::LogAccess::read);
  folder.is_complete = opened.ok();
  if (!opened) {
    opened = HomeLog::open(data, storage::LogAccess::salvage);
  }
  if (!opened) {
    return opened.error().code == ErrorCode::format_newer ? opened.error()
                                                          : Result(std::move(folder));
  }
  folder.log = std::move(opened.value());
  const auto ignore = [](std::string_view, BytesView) { return Result<void>(); };
  for (const auto stream : {catalogue_stream, trust_stream, personal_stream, access_stream}) {
    auto whole = folder.log->check_records(stream);
    if (whole) {
      whole = folder.log->log().visit_stored(stream, ignore);
    }
    if (whole) {
      folder.intact.insert(stream);
    } else if (whole.error().code == ErrorCode::format_newer) {
      return whole.error();
    }
  }
  const auto is_empty = [&folder](storage::StreamId stream) {
    const auto last = folder.log->log().last_sequence(stream);
    return last && last.value() == 0;
  };
  folder.is_unused = folder.is_sound() && awaits_folders(data) &&
                     !is_there(data / cli::joined_file) && is_empty(trust_stream) &&
                     is_empty(personal_stream) && is_empty(access_stream);
  return folder;
}

RestorePlan plan_restore(const FolderSurvey& folder, const std::optional<Backup>& backup) {
  RestorePlan plan{backup && (folder.is_unused || !continues_backup(folder, backup->header))};
  if (plan.is_move || !folder.log ||
      (backup && folder.log->log().last_batch() < backup->header.last_batch)) {
    return plan;
  }
  plan.kept = folder.is_sound() && backup ? std::set{trust_stream, access_stream} : folder.intact;
  if (folder.is_complete) {
    plan.current = plan.kept;
  }
  if (is_copied_folder(folder.data)) {
    plan.current.erase(trust_stream);
    // A copy that has a record keeps its credentials. Its next start completes or pauses them.
    if (!is_there(folder.data / revocations_file)) {
      plan.current.erase(access_stream);
    }
  }
  return plan;
}

std::string loss_text(const RestorePlan& plan, const std::optional<Backup>& backup) {
  if (plan.current.contains(personal_stream)) {
    return "no playlist, favourite or position is lost";
  }
  const auto after = backup ? " after " + time_text(backup->header.made_at) : "";
  if (plan.kept.contains(personal_stream)) {
    return "the last changes to playlists, favourites and positions" + after + " may be lost";
  }
  return backup ? "changes to playlists, favourites and positions" + after + " are lost"
                : "all playlists, favourites and positions are lost";
}

}  // namespace hearth::backup
