#pragma once

#include "actors/library/entries/slot_sets.hpp"
#include "actors/library/entries/work_budget.hpp"
#include "actors/library/lists/library_items.hpp"

#include <cstdint>
#include <vector>

namespace hearth::home {

struct ImportMatch {
  Slot file = no_slot;
  std::uint32_t rivals = 0;  ///< Zero unless ambiguous, then the number of tied works (at least 2).
};

/// ImportIndex finds the file that another program or a script means by a path or a few tags. It
/// never chooses between works that fit equally well. docs/dev/formats/personal.md has the rules.
class ImportIndex {
 public:
  /// Queues the catalogue entries that a scan has changed for reindexing.
  void touch(const std::vector<Slot>& slots);
  /// Indexes new and changed files until `budget` runs out. Returns true once the index is current.
  bool advance(const CatalogueStore& store, WorkBudget& budget);
  /// Finishes indexing, then looks up `wanted`, whose path is in `context.file_name`.
  [[nodiscard]] ImportMatch find(const Item& wanted, const LibraryItems& items);

 private:
  void index(const CatalogueStore& store, Slot slot);

  /// Maps a hash of, say, title and artist to `slot * import_key_count + n` for a file's nth key.
  SlotIndex by_key_;
  SparseSlots<std::uint8_t> keys_held_;  ///< For each file, bit n says that its nth key is indexed.
  Slot next_ = 0;                        ///< The first slot that has not been indexed yet.
  std::vector<Slot> touched_;
};

}  // namespace hearth::home
