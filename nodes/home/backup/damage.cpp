#include "nodes/home/backup/damage.hpp"

#include "nodes/common/settings/node_settings.hpp"
#include "nodes/common/support/config/home_choices.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/folder_mark.hpp"
#include "nodes/home/backup/backup_folder.hpp"
#include "nodes/home/backup/rejoin.hpp"
#include "nodes/home/backup/replacement.hpp"
#include "nodes/home/backup/restore_plan.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>
#include <utility>

namespace hearth::backup {
namespace {

namespace fs = std::filesystem;

std::string remedy_for(const FolderSurvey& folder) {
  const auto backup = first_good_backup(backups_of(folder.data), folder.home);
  const auto plan = plan_restore(folder, backup);
  const auto command = fmt::format("hearth backup restore --data '{}'", folder.data.string());
  const auto loss =
      loss_text(plan, backup) +
      (plan.current.contains(access_stream) ? "" : ", and logins, links and app passwords end");
  if (backup) {
    return fmt::format("run `{}`, after which {}", command, loss);
  }
  return fmt::format(
      "there is no good backup in {}, so connect its disk or add a backup file to `{}`{}",
      backup_folder(folder.data).string(), command,
      folder.home ? ", or else add --without-backup, after which " + loss
                  : ", or else move the data folder aside and set up a new home");
}

}  // namespace

std::optional<Damage> find_damage(const fs::path& data) {
  const bool has_begun = is_there(data / "identity") || is_there(data / "media_folders");
  const auto log = data / "log";
  if (!has_begun || !is_home_folder(data) || is_in_use(data) ||
      (is_there(log) && ::access(log.c_str(), R_OK | X_OK) != 0)) {
    return std::nullopt;
  }
  if (is_replacement_pending(data)) {
    return Damage{"a restore was interrupted", "start the home, which finishes it", true};
  }
  const auto surveyed = survey_folder(data);
  if (!surveyed || surveyed.value().is_sound()) {
    return std::nullopt;
  }
  const auto& folder = surveyed.value();
  auto names = folder.damaged_files;
  if (!folder.is_log_sound()) {
    names.emplace_back("log");
  }
  auto cause = fmt::format("damaged or missing in {}: {}", data.string(), fmt::join(names, ", "));
  if (folder.damaged_files.empty() && folder.can_be_salvaged()) {
    return Damage{std::move(cause), "start the home, which rebuilds its catalogue", true};
  }
  const auto* if_copy =
      !folder.is_log_sound() && is_copied_folder(data)
          ? "if you have copied a folder over this one, copy it into an empty one "
            "instead; otherwise "
          : "";
  return Damage{std::move(cause), if_copy + remedy_for(folder)};
}

Error with_damage_remedy(Error error, const fs::path& data) {
  const auto code = error.code;
  const bool may_be_of_log = code == ErrorCode::log_corrupt || code == ErrorCode::log_lost ||
                             code == ErrorCode::disk_failed || !is_there(data / "log");
  const auto damage =
      may_be_of_log || !damaged_files(data).empty() ? find_damage(data) : std::nullopt;
  if (damage && !damage->is_self_mending) {
    error.detail += fmt::format("; {}; {}", damage->cause, damage->remedy);
  } else if (const auto role = role_of_folder(data);
             !role && role.error().code == ErrorCode::format_newer) {
    error.detail += "; upgrade, or if no newer version has used it, remove its damaged file `role`";
  } else if (error.detail.starts_with((data / cli::joined_file).string())) {
    error.detail += "; correct or remove that line, which only remembers a flag";
  }
  return error;
}

Result<void> prepare_start(const fs::path& data) {
  if (is_replacement_pending(data)) {
    const auto lock = DataFolder::open(data, "home");
    HEARTH_TRY(lock);
    HEARTH_TRY(finish_replacement(data));
  }
  if (is_rejoin_pending(data)) {
    HEARTH_TRY(finish_rejoin(data));
  }
  if (is_there(data / "mark") && !is_there(data / "identity")) {
    // `with_damage_remedy` has the remedy for a folder that is still that of a home.
    const auto* remedy = is_there(data / "media_folders")
                             ? ""
                             : ": restore a backup, or remove that folder to set up a new home";
    return Error{ErrorCode::not_found,
                 "the home in " + data.string() + " has lost its keys" + remedy};
  }
  if (is_choice_damaged(data / "media_folders")) {
    return Error{ErrorCode::message_malformed, "the home cannot tell which media folders it has"};
  }
  return {};
}

}  // namespace hearth::backup
