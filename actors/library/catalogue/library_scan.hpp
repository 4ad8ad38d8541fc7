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

/// What one step of a `LibraryScan` works on.
struct ScanStep {
  CatalogueMachine& catalogue;
  WriteEvent write;
  std::vector<ScanCommand>& commands;
  WallTime now;
};

/// LibraryScan orders the scanner's runs and takes their findings into the catalogue. Each media
/// folder has at most one run at a time. A requested scan is one whole run in every media folder;
/// the runs that follow the disk in between have no number that clients see.
class LibraryScan {
 public:
  /// Starts a scan, or another one after the current one, which may be past what changed since.
  void request(ScanStep& step);
  /// Takes what the scanner says, or `SetMediaFolders`.
  void take(const ScanInput& input, ScanStep& step);
  [[nodiscard]] WantedProofs& proofs() { return proofs_; }
  [[nodiscard]] const WantedProofs& proofs() const { return proofs_; }
  void set_salt(std::string salt) { moves_.set_salt(std::move(salt)); }

  /// Whether a requested scan is under way.
  [[nodiscard]] bool is_awaited() const { return scans_begun_ > scans_finished_; }
  [[nodiscard]] ScanProgress progress() const;
  [[nodiscard]] ScanShown shown() const;
  /// The items that moved or went since the last call.
  [[nodiscard]] std::vector<ItemId> take_moved() { return std::exchange(moved_, {}); }
  [[nodiscard]] std::vector<ItemId> unsettled_folders() const { return moves_.unsettled_folders(); }

 private:
  struct Run {
    std::uint64_t number = 0;
    ScanScope scope;
    bool is_requested = false;
    bool is_initial = false;    ///< The library was empty, so nothing that it finds is a copy.
    bool may_relocate = false;  ///< The media folder may be a former one under a new path.
    ScanProgress progress;
    /// Files that have not changed since this time were there before the folder's first scan.
    std::int64_t first_scan_ms = 0;
  };
  struct Folder {
    std::optional<Run> run;
    ScanScope pending;       ///< What has changed since `run` began.
    bool is_wanted = false;  ///< The requested scan has not begun here yet.
    bool is_stalled = false;
    std::uint64_t files = 0;  ///< As the last whole run counted them.
    MissingPlaces missing;
    std::vector<ScanProblem> problems;
    std::uint64_t problems_left_out = 0;
    std::vector<SkipCount> skipped;
  };

  void on(ScanWalked walked, ScanStep& step);
  void on(const ScanBatch& batch, ScanStep& step);
  void on(const ScanFinished& finished, ScanStep& step);
  void on(const SetMediaFolders& wanted, ScanStep& step);
  /// Returns whether the library has never had the item.
  bool put(const Run& run, FileProbed probed, ScanStep& step);
  void begin_scan(ScanStep& step);
  void begin_run(Folder& folder, ScanStep& step);
  void end_run(Folder& folder);
  void advance(ScanStep& step);
  void remove_retired(ScanStep& step);
  [[nodiscard]] WriteEvent counting_writer(ScanStep& step);
  [[nodiscard]] Folder* folder_of(std::uint64_t run);

  std::map<std::string, Folder> folders_;
  PathSet retired_;  ///< The former media folders that still have entries.
  MoveTracker moves_;
  ChangeTally since_scan_;  ///< Since the last requested scan ended.
  ChangeTally in_step_;
  LibraryNotice last_scan_;
  std::vector<ItemId> moved_;
  WantedProofs proofs_;
  std::uint64_t last_run_ = 0;
  std::uint64_t scans_begun_ = 0;
  std::uint64_t scans_finished_ = 0;
  bool again_ = false;  ///< Another scan is requested.
};

/// Sorts the problems, and keeps as many as an answer has room for. The others are counted.
void fit_into_answer(ScanShown& shown);

}  // namespace hearth::home
