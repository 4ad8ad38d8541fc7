#pragma once

#include "actors/library/entries/catalogue_store.hpp"
#include "storage/event_log.hpp"

#include <vector>

namespace hearth::home {

/// KnownItems keeps the last metadata of each item that personal data refers to, even after its
/// file is deleted. That metadata shows the item as missing, and identifies a file that replaces
/// it. The items are in a `CatalogueStore` of their own, so an item has the same id as in the
/// catalogue, but not the same slot. The `parent` of an album or other container is here the file
/// by which the container is found again.
///
/// Each item is stored as one row of the log. Call `recover` first. `put` and `erase` change only
/// the memory, so the caller must then collect the changed rows with `take_rows` and store them.
class KnownItems {
 public:
  /// The cost of one `put`, including the write of its row, in units of a `WorkBudget`.
  static constexpr std::size_t put_units = 25;

  /// Loads the stored rows, unless the index file has already supplied more than 2000 items. A
  /// smaller set is reread to detect damage at startup. Fails if a row cannot be read or decoded.
  [[nodiscard]] Result<void> recover(const storage::LogReader& log, storage::StreamId stream);
  [[nodiscard]] const CatalogueStore& store() const { return store_; }
  /// Gives write access to the store, only for saving and loading the index file.
  [[nodiscard]] CatalogueStore& image() { return store_; }
  [[nodiscard]] bool is_written() const { return changed_.empty(); }

  /// Stores the fields of `entry` that identify the item, and drops the rest, such as its cover.
  void put(CatalogueEntry entry);
  void erase(const ItemId& id);
  [[nodiscard]] std::vector<storage::Row> take_rows();

 private:
  CatalogueStore store_;
  std::vector<ItemId> changed_;
};

/// Derives an id for the former state of an overwritten file, or of an album whose id was taken.
[[nodiscard]] ItemId overwritten_id(const Item& item);

}  // namespace hearth::home
