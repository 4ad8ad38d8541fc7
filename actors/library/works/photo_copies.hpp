#pragma once

#include "actors/library/entries/catalogue_store.hpp"
#include "actors/library/entries/slot_sets.hpp"

#include <cstdint>
#include <vector>

namespace hearth::home {

/// PhotoCopies finds the photos and clips of one scope that have the name and the bytes of another
/// one, as each photo in an album of Google Takeout has. One file stands for all its copies.
/// Call `put` for each change, and then `settle`.
class PhotoCopies {
 public:
  void put(const CatalogueStore& store, Slot slot, bool is_in_timeline);
  /// Returns the files for which `is_copy` has changed.
  [[nodiscard]] std::vector<Slot> settle(const CatalogueStore& store);

  /// Whether another file stands for this one.
  [[nodiscard]] bool is_copy(Slot slot) const { return states_.get(slot) == State::copy; }

 private:
  friend struct ImageMembers;

  enum class State : std::uint8_t { absent, shown, copy };

  SparseSlots<State> states_;
  SlotIndex by_bytes_;
  std::vector<std::uint32_t> unsettled_;  ///< Hashes of `by_bytes_`, with repeats.
};

}  // namespace hearth::home
