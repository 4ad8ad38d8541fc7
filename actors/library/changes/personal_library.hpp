#pragma once

#include "actors/library/changes/recording_tracker.hpp"
#include "actors/library/changes/relinker.hpp"
#include "actors/library/lists/catalogue_index.hpp"
#include "actors/library/marks/personal_budget.hpp"
#include "actors/library/marks/personal_log.hpp"
#include "messages/base/result.hpp"

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

namespace hearth::home {

class ImportIndex;
struct ImportNfoMarks;

struct PersonalStep {
  const CatalogueMachine& catalogue;
  CatalogueIndex& index;
  std::vector<storage::Append>& appends;
};

/// PersonalLibrary decides which changes of personal data a caller may make, and where that data
/// moves when files change. It stores each account's marks (favourites, ratings, plays and resume
/// positions), playlists and queue, and the metadata of the items that they refer to (known items).
/// It does no I/O, and relies on its owner to report scans and persist its appends.
///
/// A replacement is found by the saved metadata of the old item, so that metadata must be saved
/// before a scan removes the item. After `recover`, therefore call `begin` before each input from
/// the scanner. Call `note` before each catalogue event is applied, and `touch` with the changed
/// slots afterwards. Between scans, call `settle`, and then `advance` until it returns true. For a
/// caller's change, call `meet` and `prepare` until they return true, and then `change`.
class PersonalLibrary {
 public:
  [[nodiscard]] Result<void> recover(const storage::LogReader& log, const CatalogueStore& store);
  /// Returns the running hash of all log appends, which tells whether a saved index is current. It
  /// is nullopt before `begin`, and while changes to the known items remain unwritten.
  [[nodiscard]] std::optional<std::uint64_t> stamp() const;
  /// Saves item metadata and the file-matching index to a snapshot, or loads them before `recover`.
  void transfer_tracker(ImageStream& image);
  [[nodiscard]] LibraryView view_for(const LibraryCaller& caller,
                                     const CatalogueMachine& catalogue) const;
  [[nodiscard]] const CatalogueStore& known() const { return tracker_.known().store(); }

  /// Carries out `wanted` for `caller`. `PersonalChange` describes the reply and the errors.
  [[nodiscard]] Result<ItemsPage> change(const PersonalChange& wanted, const LibraryCaller& caller,
                                         const PersonalStep& step);

  /// For each of `ids` whose file was replaced, returns the replacements that the caller sees. If
  /// the account had no data on such a file yet, the replacement is looked up and logged first.
  /// The result is empty if more than `relinks_max` of `ids` are deleted or replaced.
  [[nodiscard]] Successions find_heirs(std::vector<ItemId> ids, const LibraryCaller& caller,
                                       const PersonalStep& step);

  /// Deletes the caller's unedited imported playlists that duplicate a playlist file they can see.
  void drop_copies_of_files(const LibraryCaller& caller, const PersonalStep& step);

  /// The in-memory data of all accounts. Replaying the stored log must reproduce it.
  [[nodiscard]] const PersonalLog& log() const { return log_; }

  /// Deletes all the account's data, including its log records. Returns whether it had any.
  bool erase(const AccountId& account, const PersonalStep& step);

  /// Saves the metadata of all items that personal data refers to, which earlier releases did not
  /// store. Call it before a scan can remove those items.
  void begin(const PersonalStep& step);
  /// Notes deleted and returning files. Call it with each scan event before `store` applies it.
  void note(const CatalogueEvent& event, const CatalogueStore& store) {
    tracker_.note(event, store);
    relinker_.note(event, store, tracker_.known());
  }
  void touch(const std::vector<Slot>& slots);
  /// Gives `advance` the files to check for replacements: those that scans changed since the last
  /// call, or all files after startup. Call it only between scans.
  void settle(const PersonalStep& step);

  // The functions below that take a `budget` return true when finished, and false if it ran out.

  /// Moves ratings, plays and playlist entries to the files that replaced theirs, and updates the
  /// saved metadata of the items that they refer to. Call it only between scans.
  [[nodiscard]] bool advance(const PersonalStep& step, WorkBudget& budget);
  /// Call it before answering `caller`. If the folders that the account may see are new or have
  /// changed, it moves the account's ratings, plays and so on to replacement files in them.
  [[nodiscard]] bool meet(const LibraryCaller& caller, const PersonalStep& step,
                          WorkBudget& budget);
  /// Whether item metadata is waiting to be saved or discarded, which `advance` does.
  [[nodiscard]] bool has_backlog() const { return !undescribed_.empty() || relinker_.has_unused(); }
  /// Builds the indexes that `change` needs for `wanted`, so that `change` itself is quick.
  [[nodiscard]] bool prepare(const PersonalChange& wanted, const LibraryCaller& caller,
                             const PersonalStep& step, WorkBudget& budget);
  /// Precomputes each account's storage usage and the index for finding replacement files, so that
  /// the first new rating or deleted file does not have to wait for them.
  [[nodiscard]] bool warm(const PersonalStep& step, WorkBudget& budget);

 private:
  [[nodiscard]] Result<ItemsPage> make_change(const PersonalChange& wanted,
                                              const LibraryCaller& caller,
                                              const PersonalStep& step);
  [[nodiscard]] Result<ItemsPage> mark_heirs(const PersonalChange& wanted,
                                             const Succession& succession,
                                             const LibraryCaller& caller, const PersonalStep& step);
  [[nodiscard]] Result<ItemsPage> take_import(const PersonalChange& wanted,
                                              const LibraryCaller& caller,
                                              const PersonalStep& step);
  [[nodiscard]] Result<ItemsPage> import_nfo_marks(const ImportNfoMarks& wanted, const ChangeId& id,
                                                   const LibraryCaller& caller,
                                                   const PersonalStep& step);
  [[nodiscard]] bool prepare_import(const PersonalChange& wanted, const CatalogueStore& store,
                                    WorkBudget& budget);
  bool follow_playlist_files(const PersonalStep& step, WorkBudget& budget);
  [[nodiscard]] Result<void> record(const PersonalChanged& event, const LibraryItems& items,
                                    const PersonalStep& step, const CatalogueStore& missing = {});
  void add_to_log(const PersonalChanged& event, const LibraryItems& items,
                  const PersonalStep& step);
  [[nodiscard]] RelinkStep relinking(const PersonalStep& step);
  bool describe_listed(const PersonalStep& step, WorkBudget& budget);
  void forget_unreferenced(const PersonalStep& step);
  void write(const PersonalStep& step);

  PersonalLog log_;
  RecordingTracker tracker_;
  PersonalBudget budget_;
  Relinker relinker_;
  std::vector<ItemId> undescribed_;            ///< Items whose metadata is still to be saved.
  std::shared_ptr<ImportIndex> import_index_;  ///< Null until somebody imports.
  /// The latest time of any request. Views use it where a caller, such as a share link, has none.
  WallTime now_ = {};
  bool are_files_followed_ = false;  ///< No scan changed files since playlist files were read.
  bool has_begun_ = false;
  std::size_t known_after_forgetting_ = 0;
};

}  // namespace hearth::home
