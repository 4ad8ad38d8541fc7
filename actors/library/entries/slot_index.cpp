#include "actors/library/entries/slot_index.hpp"

#include <bit>
#include <utility>

namespace hearth::home {

void SlotIndex::reserve(std::size_t slots) {
  if (slots > links_.size()) {
    links_.resize(slots);
  }
  if (links_.size() > heads_.size()) {
    const auto old = std::exchange(heads_, std::vector(std::bit_ceil(links_.size()), no_slot));
    for (auto each : old) {
      while (each != no_slot) {
        link(std::exchange(each, links_[each].next));
      }
    }
  }
}

void SlotIndex::insert(std::size_t hash, Slot slot) {
  reserve(std::size_t{slot} + 1);
  links_[slot].hash = static_cast<std::uint32_t>(hash);
  link(slot);
}

void SlotIndex::link(Slot slot) {
  auto& own = links_[slot];
  own.previous = no_slot;
  own.next = std::exchange(heads_[own.hash & (heads_.size() - 1)], slot);
  if (own.next != no_slot) {
    links_[own.next].previous = slot;
  }
}

void SlotIndex::erase(Slot slot) {
  const auto& own = links_[slot];
  if (own.previous == no_slot) {
    heads_[own.hash & (heads_.size() - 1)] = own.next;
  } else {
    links_[own.previous].next = own.next;
  }
  if (own.next != no_slot) {
    links_[own.next].previous = own.previous;
  }
}

}  // namespace hearth::home
