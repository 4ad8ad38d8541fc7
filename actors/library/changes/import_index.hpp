#pragma once

#include "actors/library/entries/slot_sets.hpp"
#include "actors/library/entries/work_budget.hpp"
#include "actors/library/lists/library_items.hpp"

#include <cstdint>
#include <vector>

namespace hearth::home {

struct ImportMatch {
  Slot file = no_slot;
  std::uint32_t rivals = 0;  ///< If there is no file: how many fit equally well.
};

/// ImportIndex finds the file that another program or a script means by a path or a few tags. It
/// never chooses between files that fit equally well. docs/dev/formats/personal.md has the rules.
class ImportIndex {
 public:
  /// Takes the slots that a scan has changed.
  void touch(const std::vector<Slot>& slots);
  /// Indexes some of what is new or changed, and returns whether nothing is left.
  bool advance(const CatalogueStore& store, WorkBudget& budget);
  /// Indexes the rest first. The path of `wanted` is its `file_name`.
  [[nodiscard]] ImportMatch find(const Item& wanted, const LibraryItems& items);

 private:
  void index(const CatalogueStore& store, Slot slot);

  /// A file has several keys, each of which takes a slot here.
  SlotIndex by_key_;
  SparseSlots<std::uint8_t> keys_held_;  ///< A bit for each key of a file that is in `by_key_`.
  Slot next_ = 0;                        ///< The slots from here on have not been indexed.
  std::vector<Slot> touched_;
};

}  // namespace hearth::home
