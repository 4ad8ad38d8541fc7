#pragma once
// What the home knows of its library: one entry for every file and folder that clients may see,
// drawn from what the scanner finds. The aggregate of the stream "catalogue".

#include "actors/library/catalogue/scan_ports.hpp"
#include "actors/library/entries/catalogue_store.hpp"
#include "messages/base/ids.hpp"
#include "messages/base/result.hpp"
#include "messages/base/types.hpp"

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace hearth::home {

/// What findings of the scanner come to. The numbers count files, not folders.
struct ScanOutcome {
  std::vector<CatalogueEvent> events;  ///< Real changes only: none for what is known already.
  std::uint64_t added = 0;
  std::uint64_t changed = 0;
  std::uint64_t removed = 0;
};

/// Pure: `decide` changes nothing, `apply` cannot fail.
///
/// With one media folder its content stands at the root and the folder itself is in no list; with
/// several, each is a container at the root. An id once given stays known when its file goes
/// (gone, not unknown) and is alive again, with its first date, when the file comes back.
class CatalogueMachine {
 public:
  /// So many ids whose files are gone stay known; then those with the oldest date are forgotten.
  static constexpr std::size_t gone_max = 200'000;

  /// `media_folders`: absolute paths, as the scanner names them.
  explicit CatalogueMachine(std::vector<std::string> media_folders);

  void set_media_folders(std::vector<std::string> folders);
  [[nodiscard]] const std::vector<std::string>& media_folders() const { return media_folders_; }
  [[nodiscard]] bool is_ours(const std::string& folder) const;
  void set_unavailable(Slot slot, bool is_unavailable);

  /// Findings under folders that are not ours are left out. One without an id gets that of its
  /// place.
  [[nodiscard]] ScanOutcome decide(const ScanBatch& batch, WallTime now) const;
  [[nodiscard]] ScanOutcome decide(const ScanFinished& finished, const ScanScope& scope = {}) const;

  void apply(const CatalogueEvent& event);

  [[nodiscard]] CatalogueSnapshot snapshot() const;
  /// Adds what `snapshot` holds, which may be a part of the catalogue.
  void restore(const CatalogueSnapshot& snapshot);
  /// Fills an empty catalogue with the store of an earlier one.
  void take_store(CatalogueStore store);

  /// Nothing for ids that were never given and for those that are gone.
  [[nodiscard]] std::optional<CatalogueEntry> find(const ItemId& id) const;
  /// The entry, or `item_gone` for an id once given, or `item_unknown`.
  [[nodiscard]] Result<CatalogueEntry> look_up(const ItemId& id) const;
  /// Sorted by `item_id_of` their place; for `StartScan`.
  [[nodiscard]] std::vector<std::pair<ItemId, KnownFile>> known(const ScanScope& scope = {}) const;
  /// The files and folders in `scope`, and the folders above them.
  [[nodiscard]] std::vector<Slot> slots_in(const ScanScope& scope) const;
  [[nodiscard]] const CatalogueStore& store() const { return store_; }
  [[nodiscard]] StoreChanges take_changes() { return store_.take_changes(); }

 private:
  [[nodiscard]] ItemId id_at(std::string_view folder, std::string_view path) const;
  [[nodiscard]] ItemId parent_of(const std::string& folder, const std::string& path) const;
  [[nodiscard]] CatalogueEntry entry_of(const FileProbed& probed, const ItemId& id,
                                        WallTime now) const;
  /// Takes those out of `slots` that were seen and have the right parent, which nearly all do.
  /// Returns their parents, which matter only if a folder was not seen.
  [[nodiscard]] std::set<ItemId> drop_settled(
      std::vector<Slot>& slots, const std::function<bool(const ItemId&)>& is_seen) const;
  void decide_on(const FileProbed& probed, WallTime now, ScanOutcome& outcome) const;
  void decide_on(const FileBroken& broken, ScanOutcome& outcome) const;
  void decide_on(const CoverSeen& cover, ScanOutcome& outcome) const;

  void put(const CatalogueEntry& entry);
  void apply_one(const ItemAdded& event) { put(event.entry); }
  void apply_one(const ItemChanged& event) { put(event.entry); }
  void apply_one(const ItemRemoved& event);
  void apply_one(const FileRejected& event);
  void remember_gone(const GoneItem& gone);
  void forget_gone(ItemId item);

  std::vector<std::string> media_folders_;
  CatalogueStore store_;
  std::set<std::tuple<bool, std::int64_t, ItemId>> gone_by_date_;
};

/// Orders `slots` so that every folder comes after all that is in it.
void sort_children_first(std::vector<Slot>& slots, const CatalogueStore& store);

}  // namespace hearth::home
