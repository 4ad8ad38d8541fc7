#include "nodes/home/backup/restore_plan.hpp"

#include "actors/access/grant_log.hpp"
#include "nodes/common/settings/node_settings.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/folder_mark.hpp"
#include "nodes/common/support/text/time_text.hpp"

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
  home::GrantLog grants(access_stream);
  folder.is_unused =
      folder.is_sound() && is_there(data / "first_run") && !is_there(data / cli::joined_file) &&
      is_empty(trust_stream) && is_empty(personal_stream) && grants.recover(folder.log->log()) &&
      grants.credential_count() == 0 && grants.of({}, home::GrantKind::person).empty();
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

RevocationFile known_revocations(const FolderSurvey& folder, const std::optional<Backup>& backup,
                                 bool is_move) {
  const auto home = backup ? backup->header.home : folder.home.value_or(NodeId{});
  const auto own =
      folder.home.value_or(home) == home ? read_revocations(folder.data) : std::nullopt;
  RevocationFile all{home};
  if (backup) {
    if (const auto file = backup->files.find(revocations_file); file != backup->files.end()) {
      all.merge(parse_revocations(file->second).value_or(RevocationFile{}));
    }
    for (const auto& name : giving_choices()) {
      const auto file = backup->files.find(name);
      const auto bytes = file == backup->files.end() ? Bytes() : file->second;
      all.admit(name, {bytes.begin(), bytes.end()},
                backup->header.made_at.time_since_epoch().count());
    }
    const auto beside = backup->path.parent_path();
    if (const auto file = read_revocations(beside); file && file->is_of(home, beside)) {
      all.merge(*file);
    }
  }
  all.merge(own.value_or(RevocationFile{}));
  all.merge(read_revocations(record_folder(home)).value_or(RevocationFile{}));
  if (!is_move) {  // The folder keeps its choices, and its next start narrows them.
    all.choices = own.value_or(RevocationFile{}).choices;
    all.record = own ? own->record : 0;
    all.is_paused = own && own->is_paused;
  }
  return all;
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
