#pragma once

#include "actors/library/entries/catalogue_store.hpp"
#include "storage/event_log.hpp"

#include <vector>

namespace hearth::home {

/// KnownItems holds the last description of each item that personal data refers to, so that it
/// outlives its file. It is stored as rows, whose changes the owner collects with `take_rows`.
class KnownItems {
 public:
  /// What `put` and the writing of its row cost a `WorkBudget`.
  static constexpr std::size_t put_units = 25;

  /// Reads the rows, unless a saved index has brought many. Errors: those of the log and the codec.
  [[nodiscard]] Result<void> recover(const storage::LogReader& log, storage::StreamId stream);
  [[nodiscard]] const CatalogueStore& store() const { return store_; }
  /// For the saved index alone.
  [[nodiscard]] CatalogueStore& image() { return store_; }
  [[nodiscard]] bool is_written() const { return changed_.empty(); }

  /// Keeps only those fields of `entry` that tell what it is.
  void put(CatalogueEntry entry);
  void erase(const ItemId& id);
  [[nodiscard]] std::vector<storage::Row> take_rows();

 private:
  CatalogueStore store_;
  std::vector<ItemId> changed_;
};

/// The id that an item gets when its file is overwritten with something else.
[[nodiscard]] ItemId overwritten_id(const Item& item);

}  // namespace hearth::home
