#pragma once

#include "actors/library/entries/slot.hpp"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace hearth::home {

template <class Table>
[[nodiscard]] Slot take_slot(Table& table, std::vector<Slot>& unused) {
  if (unused.empty()) {
    table.emplace_back();
    return static_cast<Slot>(table.size() - 1);
  }
  const auto slot = unused.back();
  unused.pop_back();
  return slot;
}

/// SlotIndex is a multimap from hashes to slots that takes about 16 bytes for each slot. It does
/// not store keys, so callers compare them. A slot is in it at most once, and is removed in
/// constant time however many others have its hash.
class SlotIndex {
 public:
  /// Allocates for this many slots at once. Gradual growth would leave freed buffers in the heap.
  void reserve(std::size_t slots);
  void insert(std::size_t hash, Slot slot);
  /// Precondition: `slot` was inserted.
  void erase(Slot slot);

  /// The first slot with this hash that `matches` accepts, or `no_slot`.
  template <class Matches>
  [[nodiscard]] Slot find(std::size_t hash, const Matches& matches) const {
    auto slot = heads_[hash & (heads_.size() - 1)];
    while (slot != no_slot &&
           (links_[slot].hash != static_cast<std::uint32_t>(hash) || !matches(slot))) {
      slot = links_[slot].next;
    }
    return slot;
  }

  template <class Matches>
  [[nodiscard]] std::vector<Slot> find_all(std::size_t hash, const Matches& matches) const {
    std::vector<Slot> found;
    for (auto slot = heads_[hash & (heads_.size() - 1)]; slot != no_slot;
         slot = links_[slot].next) {
      if (links_[slot].hash == static_cast<std::uint32_t>(hash) && matches(slot)) {
        found.push_back(slot);
      }
    }
    return found;
  }

  [[nodiscard]] std::uint32_t hash_of(Slot slot) const { return links_[slot].hash; }

 private:
  friend struct ImageMembers;

  struct Link {
    std::uint32_t hash = 0;
    Slot previous = no_slot;
    Slot next = no_slot;
  };

  void link(Slot slot);

  std::vector<Slot> heads_ = {no_slot};  ///< Each bucket's first slot. The size is a power of 2.
  std::vector<Link> links_;
};

}  // namespace hearth::home
