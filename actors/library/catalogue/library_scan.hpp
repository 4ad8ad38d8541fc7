#pragma once

#include "actors/library/catalogue/catalogue_machine.hpp"
#include "actors/library/catalogue/change_tally.hpp"
#include "actors/library/catalogue/missing_places.hpp"
#include "actors/library/catalogue/move_tracker.hpp"
#include "actors/library/catalogue/wanted_proofs.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace hearth::home {

struct ScanStep {
  CatalogueMachine& catalogue;
  WriteEvent write;
  std::vector<ScanCommand>& commands;
  WallTime now;
  const CatalogueStore* known = nullptr;  ///< The last metadata of items that personal data names.
};

/// LibraryScan decides when the scanner runs, and turns its findings into catalogue events, which
/// `ScanStep::write` must apply at once. A "run" is one pass over all or part of one media folder,
/// and each folder has at most one at a time. A "requested scan" (at start-up, on demand, or for
/// new media folders) is a full run in every folder. Changes on disk cause runs, but no such scan.
///
/// A run begins with the command `StartScan`. The scanner answers through `take` with one
/// `ScanWalked`, any number of `ScanBatch`es and one `ScanFinished`. Inputs for a run that has been
/// abandoned are ignored. An item that the run does not find stays in the catalogue until
/// `ScanFinished`, unless another item takes its path, because a later batch may show that the item
/// has moved. Paths that change during a run wait in `Folder::pending` for the folder's next run.
class LibraryScan {
 public:
  /// Starts a scan. If one is running, it may have missed recent changes, so another follows it.
  void request(ScanStep& step);
  void take(const ScanInput& input, ScanStep& step);
  [[nodiscard]] WantedProofs& proofs() { return proofs_; }
  [[nodiscard]] const WantedProofs& proofs() const { return proofs_; }
  void set_salt(std::string salt) { moves_.set_salt(std::move(salt)); }

  /// Whether a full scan, such as that at start-up, is under way. Runs after changes do not count.
  [[nodiscard]] bool is_awaited() const { return scans_begun_ > scans_finished_; }
  [[nodiscard]] ScanProgress progress() const;
  [[nodiscard]] ScanShown shown() const;
  /// Returns the items that were moved or removed since the last call.
  [[nodiscard]] std::vector<ItemId> take_moved() { return std::exchange(moved_, {}); }
  [[nodiscard]] std::vector<ItemId> unsettled_folders() const { return moves_.unsettled_folders(); }

 private:
  struct Run {
    std::uint64_t number = 0;
    ScanScope scope;
    bool is_requested = false;
    bool is_initial = false;    ///< The library began empty, so no new file counts as a copy.
    bool may_relocate = false;  ///< The media folder may be a former one under a new path.
    ScanProgress progress;
    /// When the media folder was first scanned (Unix ms): INT64_MAX if by this run, and zero for a
    /// partial run. New files with an earlier ctime get their mtime as their added date.
    std::int64_t first_scan_ms = 0;
  };
  struct Folder {
    std::optional<Run> run;
    ScanScope pending;       ///< The paths that the next run will scan. Empty if none is due.
    bool is_wanted = false;  ///< The folder's next scan is part of the requested full scan.
    bool is_stalled = false;
    std::uint64_t files = 0;  ///< The number of files that the folder's last full scan counted.
    MissingPlaces missing;
    std::vector<ScanProblem> problems;
    std::uint64_t problems_left_out = 0;
    std::vector<SkipCount> skipped;
  };

  void on(ScanWalked walked, ScanStep& step);
  void on(const ScanBatch& batch, ScanStep& step);
  void on(const ScanFinished& finished, ScanStep& step);
  void on(const SetMediaFolders& wanted, ScanStep& step);
  void on(const FolderStalled& stalled, ScanStep& step);
  /// Adds or updates the entry for one scanned file or folder. Returns true if its id is a new one.
  bool put(const Run& run, FileProbed probed, ScanStep& step);
  void begin_scan(ScanStep& step);
  void begin_run(Folder& folder, ScanStep& step);
  void end_run(Folder& folder);
  void advance(ScanStep& step);
  void remove_retired(ScanStep& step);
  [[nodiscard]] WriteEvent counting_writer(ScanStep& step);
  [[nodiscard]] Folder* folder_of(std::uint64_t run);

  std::map<std::string, Folder> folders_;
  PathSet retired_;  ///< Folders that are no longer configured, but still have catalogue entries.
  MoveTracker moves_;
  ChangeTally since_scan_;  ///< Changes to report when a scan ends. Kept if another is queued.
  ChangeTally in_step_;
  LibraryNotice last_scan_;
  std::vector<ItemId> moved_;
  WantedProofs proofs_;
  std::uint64_t last_run_ = 0;
  std::uint64_t scans_begun_ = 0;
  std::uint64_t scans_finished_ = 0;
  bool again_ = false;  ///< A full scan was requested during the current one, and follows it.
};

/// Shortens a scan status to fit in one reply. Problems are sorted, and dropped ones are counted.
void fit_into_answer(ScanShown& shown);

}  // namespace hearth::home
