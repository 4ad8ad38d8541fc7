#pragma once

#include "actors/library/catalogue_index.hpp"
#include "actors/library/personal_budget.hpp"
#include "actors/library/personal_log.hpp"
#include "actors/library/recording_tracker.hpp"

#include <map>
#include <optional>
#include <vector>

namespace hearth::home {

/// Who asks the library, and when.
struct LibraryCaller {
  LibraryScope scope;
  AccountId account = {};  ///< Zero: the home's owner.
  WallTime now = {};
};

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
  [[nodiscard]] Result<void> recover(const storage::LogReader& log);
  [[nodiscard]] LibraryView view_for(const LibraryCaller& caller,
                                     const CatalogueMachine& catalogue) const;

  /// Errors: see `ChangePersonal`.
  [[nodiscard]] Result<ItemsPage> change(const ChangePersonal& wanted, const LibraryCaller& caller,
                                         const PersonalStep& step);

  /// Drops all that the account has stored, also from the log. Returns whether there was anything.
  bool erase(const AccountId& account, const PersonalStep& step);

  /// Describes the items of personal data that an earlier version stored, before a scan can
  /// remove them. Only the first call does anything.
  void begin(const PersonalStep& step);
  /// Takes each event of a scan before it is applied.
  void note(const CatalogueEvent& event, const CatalogueStore& store) {
    tracker_.note(event, store);
  }
  /// Takes the slots that a scan has changed.
  void touch(const std::vector<Slot>& slots);
  /// Relinks after such changes, and after the start. Call it when no scan is half done.
  void settle(const PersonalStep& step);
  /// Call it before each answer. An account is relinked only to what it sees, and that is learnt
  /// from its questions.
  void meet(const LibraryCaller& caller, const PersonalStep& step);

 private:
  [[nodiscard]] Result<ItemsPage> take_import(const ChangePersonal& wanted,
                                              const LibraryCaller& caller,
                                              const PersonalStep& step);
  [[nodiscard]] Result<void> record(const PersonalChanged& event, const LibraryItems& items,
                                    const PersonalStep& step, const CatalogueStore& missing = {});
  void follow(const LibraryCaller& caller, const std::vector<Slot>* changed,
              const PersonalStep& step);
  void relink(const AccountId& account, std::vector<Relink> relinks, const PersonalStep& step);
  void forget_unreferenced();
  void write(const PersonalStep& step);

  PersonalLog log_;
  RecordingTracker tracker_;
  PersonalBudget budget_;
  std::map<AccountId, LibraryScope> scopes_{{AccountId{}, LibraryScope::all()}};
  std::optional<std::vector<Slot>> touched_;  ///< Nothing: any slot may have changed.
  bool has_begun_ = false;
  bool is_settled_ = false;
  std::size_t known_after_forgetting_ = 0;
};

}  // namespace hearth::home
