#pragma once
// The home's library: its catalogue with the pages over it, the scan that goes on, and where the
// bytes of an item are. Part of the home machine; pure.

#include "actors/library/catalogue/catalogue_log.hpp"
#include "actors/library/catalogue/catalogue_machine.hpp"
#include "actors/library/catalogue/folder_ids.hpp"
#include "actors/library/catalogue/library_scan.hpp"
#include "actors/library/changes/personal_library.hpp"
#include "actors/library/entries/stream_source.hpp"
#include "actors/library/indexes/library_view.hpp"
#include "actors/library/library_ports.hpp"
#include "actors/library/links/given_files.hpp"
#include "actors/library/lists/catalogue_index.hpp"
#include "actors/library/lists/index_file.hpp"
#include "actors/runtime/step.hpp"
#include "messages/home/library_answer.hpp"
#include "messages/home/trust_messages.hpp"
#include "messages/seal/identity.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace hearth::home {

/// LibraryEffects passes what a step of the library wants on to the effects of its home.
struct LibraryEffects {
  /// `Command` is a variant that can hold each `ScanCommand` and a `PersonalNotice`.
  template <class Command>
  LibraryEffects(Effects<Command>& home)
      : appends(home.appends),
        order([&home](ScanCommand command) {
          std::visit([&home](auto& each) { home.commands.emplace_back(std::move(each)); }, command);
        }),
        notify([&home](PersonalNotice notice) { home.commands.emplace_back(std::move(notice)); }) {}

  std::vector<storage::Append>& appends;
  std::function<void(ScanCommand)> order;
  std::function<void(PersonalNotice)> notify;
};

class LinkedItem;

class LibraryMachine {
 public:
  static constexpr storage::StreamId stream = CatalogueLog::stream;

  LibraryMachine(std::string home_name, std::vector<std::string> media_folders,
                 const seal::SecretKey& folder_key, LibraryLimits limits = {});

  /// Errors: those of the log and of the codecs.
  [[nodiscard]] Result<void> recover(const storage::LogReader& log);
  /// Saves the index for the next start. It takes long, so it is for a home that has stopped.
  void save_index() {
    index_file_.save(log_, catalogue_, index_, personal_part(personal_.stamp()));
  }
  void set_id_salt(std::string salt);

  /// Starts a run, or another one after that which goes on: it may be past what changed since.
  void start_scan(const LibraryEffects& effects);
  /// Takes what the scanner says, `SetMediaFolders` or `SetDiskFull`. Returns the items that moved
  /// or went.
  std::vector<ItemId> take(const ScanInput& input, WallTime now, const LibraryEffects& effects);
  /// Those of the `moved` items whose streams a caller with `scope` has to open anew, sorted.
  [[nodiscard]] std::vector<ItemId> moved_out_of(const LibraryScope& scope,
                                                 std::vector<ItemId> moved) const;

  [[nodiscard]] const CatalogueStore& store() const { return catalogue_.store(); }
  [[nodiscard]] const PersonalLibrary& personal() const { return personal_; }
  [[nodiscard]] bool is_disk_full() const { return is_disk_full_; }
  /// What the library knows of it: the account is another's.
  [[nodiscard]] HomeDescribed describe() const;

  /// What shares of these folders show now.
  [[nodiscard]] LibraryScope scope_of(const GivenFolders<FolderId>& given) const;
  /// Likewise for folders that are named by their items.
  [[nodiscard]] LibraryScope scope_of_items(const std::vector<ItemId>& folders) const;

  /// Answers a client's question about the library, of which it sees its scope. Who does not see
  /// all may look for items and nothing else. Errors: those that home_messages.hpp names at each;
  /// `not_allowed`.
  [[nodiscard]] Result<LibraryAnswer> answer(const LibraryQuestion& question,
                                             const LibraryCaller& caller,
                                             const LibraryEffects& effects);
  /// Does a step of the work that `answer` would have to do at once, and returns whether nothing is
  /// left. Who calls it until then lets other requests pass between the steps.
  [[nodiscard]] bool prepare(const LibraryQuestion& question, const LibraryCaller& caller,
                             const LibraryEffects& effects);
  /// Likewise for the questions of a link to the owner's item `root`.
  [[nodiscard]] bool prepare_link(const ItemId& root, const FamilyScopes& family) const;
  /// Has `work` make the lists that the caller's apps open with, unless the library is small.
  void warm(const LibraryCaller& caller);
  /// Whether there is work that no question waits for: relinking after a scan, and warming.
  [[nodiscard]] bool has_work() const;
  /// Does a step of it.
  void work(const LibraryEffects& effects);
  /// Applies a `ForgetHistory` for a caller who is absent, so that their scope is not needed.
  void forget_history(const PersonalChange& change, const LibraryCaller& caller,
                      const LibraryEffects& effects) {
    static_cast<void>(personal_.change(change, caller, {catalogue_, index_, effects.appends}));
  }
  /// Returns whether the account had stored anything.
  bool erase_personal(const AccountId& account, const LibraryEffects& effects) {
    return personal_.erase(account, {catalogue_, index_, effects.appends});
  }

  [[nodiscard]] FoundStream find(const StreamRequest& request, const LibraryScope& scope,
                                 bool knows_cards = true, const LinkApproval& approved = {}) const;

  /// The owner's item `root` as the holder of a link to it sees it. Valid until the next change.
  [[nodiscard]] LinkedItem linked(const ItemId& root) const;
  /// Likewise for a stored link. Error: `item_gone` if its id has come to name something else.
  [[nodiscard]] Result<LinkedItem> open_link(const Grant& link,
                                             const FamilyScopes& family = {}) const;
  /// See `LinkUpdates`. `work` then has those files read again whose proof the link lacks.
  [[nodiscard]] Grant updated(const Grant& link, bool is_approved, Arrivals* arrivals = nullptr);
  [[nodiscard]] Grant edited(const Grant& link, const std::vector<ItemId>& before);
  /// The files and folders at or below the owner's item `root`. Empty if there is no such item.
  [[nodiscard]] std::vector<Slot> files_of(const ItemId& root) const;
  /// Those since the last call.
  [[nodiscard]] Arrivals take_arrivals() { return std::exchange(arrivals_, {}); }
  /// Empty unless the owner has such a playlist.
  [[nodiscard]] std::vector<ItemId> entries_of(const ItemId& playlist) const;
  /// Whether `change` concerns a playlist that feeds a link to one of `linked`.
  [[nodiscard]] bool reaches_links(const PersonalChange& change, const std::vector<ItemId>& linked,
                                   const FamilyScopes& family) const;
  [[nodiscard]] LinkDoubts doubts(const Grant& grant, const FamilyScopes& family = {}) const;
  /// The item of a link, or the folders of a person, if they are gone. A missing drive loses none.
  [[nodiscard]] std::vector<ItemId> lost_by(const Grant& grant) const;
  [[nodiscard]] bool has_folder(const FolderId& id) const { return folders_.find(id) != nullptr; }

 private:
  [[nodiscard]] PersonalPart personal_part(std::optional<std::uint64_t> stamp);
  [[nodiscard]] ScanShown shown() const { return scan_.shown(); }
  [[nodiscard]] bool catch_up(const LibraryQuestion& question, const LibraryCaller& caller,
                              const PersonalStep& step, WorkBudget& budget);
  void step_scan(WallTime now, const LibraryEffects& effects,
                 const std::function<void(ScanStep&)>& work);
  [[nodiscard]] static FoundStream find_rendition(const CatalogueEntry& entry, const Item& shown,
                                                  const StreamRequest& request);
  [[nodiscard]] static FoundStream find_art(const CatalogueEntry& entry, const Item& shown,
                                            const StreamRequest& request);
  [[nodiscard]] Result<FolderFound> find_folder(const FindFolder& query,
                                                const LibraryView& view) const;
  void want_proofs_of_marked_photos();
  [[nodiscard]] Grant with_due_proofs(Grant link, const LibraryItems& items);
  [[nodiscard]] LibraryView view_for_links(const FamilyScopes& family = {}) const;
  [[nodiscard]] std::optional<Result<ItemId>> folder_on_disk(const std::string& path) const;
  [[nodiscard]] Result<ItemId> walk(std::string_view path) const;
  [[nodiscard]] static std::string path_of(const CatalogueEntry& entry, const LibraryView& view);

  std::string home_name_;
  CatalogueLog log_;
  IndexFile index_file_;
  CatalogueMachine catalogue_;
  CatalogueIndex index_;
  FolderIds folders_;
  std::map<std::string, LibraryPlace> covered_;  ///< Until the first scan has merged them.
  PersonalLibrary personal_;
  LibraryScan scan_;
  Arrivals arrivals_;
  std::uint64_t link_salt_ = 0;
  std::size_t known_at_last_proofs_ = 0;  ///< See `want_proofs_of_marked_photos`.
  bool is_disk_full_ = false;
  bool is_between_scans_ = false;
  bool has_personal_work_ = false;
  std::vector<LibraryCaller> cold_;  ///< Those whose lists are to be warmed, in order.
  std::vector<ScanInput> put_off_;   ///< Findings that wait for room: a few for each run.
};

}  // namespace hearth::home
