#pragma once

#include "actors/library/entries/slot_index.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

namespace hearth::home {

/// SparseSlots holds a value for every slot, and allocates only the pages that were written. The
/// indexes of a small shared folder therefore stay small in a large library.
template <class Value>
class SparseSlots {
 public:
  [[nodiscard]] Value get(Slot slot) const {
    const auto page = slot / page_size;
    return page < pages_.size() && pages_[page] ? (*pages_[page])[slot % page_size] : Value{};
  }

  Value& operator[](Slot slot) {
    const auto page = slot / page_size;
    pages_.resize(std::max(pages_.size(), page + 1));
    if (!pages_[page]) {
      pages_[page] = std::make_unique<std::array<Value, page_size>>();
    }
    return (*pages_[page])[slot % page_size];
  }

 private:
  friend struct ImageMembers;

  static constexpr std::size_t page_size = 64;
  std::vector<std::unique_ptr<std::array<Value, page_size>>> pages_;
};

/// SlotSets assigns each slot to at most one numbered set, in constant time.
class SlotSets {
 public:
  /// Moves `slot` into `set` and returns its previous set. `no_slot` stands for no set.
  Slot assign(Slot slot, Slot set) {
    const auto old = places_.get(slot);
    if (old.set == set) {
      return set;
    }
    if (old.set != no_slot) {
      auto& others = sets_[old.set];
      places_[others.back()].position = old.position;
      others[old.position] = others.back();
      others.pop_back();
    }
    places_[slot] = {set, static_cast<std::uint32_t>(members(set).size())};
    if (set != no_slot) {
      sets_.resize(std::max(sets_.size(), std::size_t{set} + 1));
      sets_[set].push_back(slot);
    }
    return old.set;
  }

  [[nodiscard]] Slot set_of(Slot slot) const { return places_.get(slot).set; }
  [[nodiscard]] const std::vector<Slot>& members(Slot set) const {
    return set < sets_.size() ? sets_[set] : none_;
  }

 private:
  friend struct ImageMembers;

  struct Place {
    Slot set = no_slot;
    std::uint32_t position = 0;
  };

  SparseSlots<Place> places_;
  std::vector<std::vector<Slot>> sets_;
  std::vector<Slot> none_;
};

}  // namespace hearth::home
