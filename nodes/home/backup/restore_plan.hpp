#pragma once
// Decides what a restore takes from a backup and what it keeps of the data folder.

#include "nodes/home/backup/backup_file.hpp"
#include "nodes/home/backup/home_log.hpp"
#include "nodes/home/backup/revocation_file.hpp"

#include <filesystem>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace hearth::backup {

/// FolderSurvey is what is still intact in the data folder of a stopped home.
struct FolderSurvey {
  std::filesystem::path data;
  std::optional<NodeId> home = {};  ///< Nothing if its keys are missing or damaged.
  std::vector<std::string> damaged_files = {};
  std::unique_ptr<HomeLog> log = {};        ///< Null if it cannot be read at all.
  bool is_complete = false;                 ///< The log has every acknowledged batch.
  std::set<storage::StreamId> intact = {};  ///< The streams that can be read to their end.
  /// The home is in its first run and has stored nothing, so any backup may take its place.
  bool is_unused = false;

  [[nodiscard]] bool is_log_sound() const { return is_complete && intact.size() == 4; }
  [[nodiscard]] bool is_sound() const { return is_log_sound() && damaged_files.empty(); }
  /// Whether a new log can be made that lacks at most the catalogue.
  [[nodiscard]] bool can_be_salvaged() const;
};

/// Reads the whole log and changes nothing. Errors: `format_newer`.
[[nodiscard]] Result<FolderSurvey> survey_folder(const std::filesystem::path& data);

struct RestorePlan {
  /// The home comes from another folder, so nothing in this one is known to be newer.
  bool is_move = false;
  std::set<storage::StreamId> kept = {};  ///< Of the folder's log. The backup supplies the others.
  /// Those of `kept` that have every change that was ever acknowledged.
  std::set<storage::StreamId> current = {};
};

/// A damaged folder keeps all that is intact. A sound one is taken back to the time of the backup,
/// but keeps its revocations.
[[nodiscard]] RestorePlan plan_restore(const FolderSurvey& folder,
                                       const std::optional<Backup>& backup);

/// Says which personal data the plan loses, as a clause.
[[nodiscard]] std::string loss_text(const RestorePlan& plan, const std::optional<Backup>& backup);

/// The record for the restored folder: its own, that in `backup`, that beside it, and this
/// computer's, as far as they are of the restored home.
[[nodiscard]] RevocationFile known_revocations(const FolderSurvey& folder,
                                               const std::optional<Backup>& backup, bool is_move);

}  // namespace hearth::backup
