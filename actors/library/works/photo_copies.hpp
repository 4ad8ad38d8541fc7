#pragma once

#include "actors/library/entries/catalogue_store.hpp"
#include "actors/library/entries/slot_sets.hpp"

#include <cstdint>
#include <vector>

namespace hearth::home {

/// PhotoCopies finds, among the photos and clips that a user may see, those that duplicate
/// another's name and bytes, as the photos in the albums of Google Takeout do. One file represents
/// all its copies. Call `put` for each change, and then `settle`.
class PhotoCopies {
 public:
  void put(const CatalogueStore& store, Slot slot, bool is_in_timeline);
  /// Decides which files are duplicates. Returns those for which this call changed `is_copy`.
  [[nodiscard]] std::vector<Slot> settle(const CatalogueStore& store);

  [[nodiscard]] bool is_copy(Slot slot) const { return states_.get(slot) == State::copy; }

 private:
  friend struct ImageMembers;

  enum class State : std::uint8_t { absent, shown, copy };

  SparseSlots<State> states_;
  SlotIndex by_bytes_;
  std::vector<std::uint32_t> unsettled_;  ///< Hashes of files that changed since the last `settle`.
};

}  // namespace hearth::home
