#pragma once

#include "actors/library/changes/recording_tracker.hpp"
#include "actors/library/changes/relinker.hpp"
#include "actors/library/lists/catalogue_index.hpp"
#include "actors/library/marks/personal_budget.hpp"
#include "actors/library/marks/personal_log.hpp"

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

namespace hearth::home {

class ImportIndex;
struct ImportNfoMarks;

/// What one step of a `PersonalLibrary` works on.
struct PersonalStep {
  const CatalogueMachine& catalogue;
  CatalogueIndex& index;
  std::vector<storage::Append>& appends;
};

/// PersonalLibrary is the personal data of all accounts as it relates to the catalogue: it checks
/// changes against what the caller sees, and keeps the data with its recordings. It is pure.
class PersonalLibrary {
 public:
  /// Errors: those of the log and of the codecs.
  [[nodiscard]] Result<void> recover(const storage::LogReader& log, const CatalogueStore& store);
  /// That of the log, or nothing while some of the state is not on its way there.
  [[nodiscard]] std::optional<std::uint64_t> stamp() const;
  /// Saves the descriptions and the index of recordings, or loads them before `recover`.
  void transfer_tracker(ImageStream& image);
  [[nodiscard]] LibraryView view_for(const LibraryCaller& caller,
                                     const CatalogueMachine& catalogue) const;
  [[nodiscard]] const CatalogueStore& known() const { return tracker_.known().store(); }

  /// Errors: see `PersonalChange`.
  [[nodiscard]] Result<ItemsPage> change(const PersonalChange& wanted, const LibraryCaller& caller,
                                         const PersonalStep& step);

  /// Returns those of `ids` that are former ones, with the heirs that the caller sees. It records
  /// the successions that the account had no use for so far.
  [[nodiscard]] Successions find_heirs(std::vector<ItemId> ids, const LibraryCaller& caller,
                                       const PersonalStep& step);

  /// Deletes the imported playlists whose files have arrived since. See playlist_copies.hpp.
  void drop_copies_of_files(const LibraryCaller& caller, const PersonalStep& step);

  /// What is in memory. Replaying the stored log must give the same.
  [[nodiscard]] const PersonalLog& log() const { return log_; }

  /// Drops all that the account has stored, also from the log. Returns whether there was anything.
  bool erase(const AccountId& account, const PersonalStep& step);

  /// Describes the items of personal data that are not described yet, such as those that an earlier
  /// version stored. Call it before a scan can remove them.
  void begin(const PersonalStep& step);
  /// Takes each event of a scan before it is applied.
  void note(const CatalogueEvent& event, const CatalogueStore& store) {
    tracker_.note(event, store);
    relinker_.note(event, store, tracker_.known());
  }
  /// Takes the slots that a scan has changed.
  void touch(const std::vector<Slot>& slots);
  /// Makes relinking due after such changes, and after the start. Call it when no scan is half
  /// done.
  void settle(const PersonalStep& step);

  // Each of these does a step of work, and returns whether nothing is left.

  /// Relinks, and brings the descriptions up to date. Call it when no scan is half done.
  [[nodiscard]] bool advance(const PersonalStep& step, WorkBudget& budget);
  /// Call it before each answer. An account is relinked only to what it sees, and that is learnt
  /// from its questions.
  [[nodiscard]] bool meet(const LibraryCaller& caller, const PersonalStep& step,
                          WorkBudget& budget);
  /// Whether `change` has left work for `advance`.
  [[nodiscard]] bool has_backlog() const { return !undescribed_.empty() || relinker_.has_unused(); }
  /// What `change` would have to do at once.
  [[nodiscard]] bool prepare(const PersonalChange& wanted, const LibraryCaller& caller,
                             const PersonalStep& step, WorkBudget& budget);
  /// What the first new mark and the first deleted file would have to do.
  [[nodiscard]] bool warm(const PersonalStep& step, WorkBudget& budget);

 private:
  [[nodiscard]] Result<ItemsPage> make_change(const PersonalChange& wanted,
                                              const LibraryCaller& caller,
                                              const PersonalStep& step);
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
  std::vector<ItemId> undescribed_;            ///< Files that were put into playlists.
  std::shared_ptr<ImportIndex> import_index_;  ///< Null until somebody imports.
  WallTime now_ = {};                          ///< Of the last question, for links.
  bool are_files_followed_ = false;            ///< The playlist files, since the last change.
  bool has_begun_ = false;
  std::size_t known_after_forgetting_ = 0;
};

}  // namespace hearth::home
