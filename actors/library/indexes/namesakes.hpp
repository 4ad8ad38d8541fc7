#pragma once

#include "actors/library/entries/slot_index.hpp"
#include "messages/home/item_details.hpp"

#include <cstdint>
#include <deque>
#include <functional>
#include <vector>

namespace hearth::home {

struct LibraryGroup;

/// Namesakes separates artists that share a name but have different MusicBrainz ids. The one with
/// the oldest album that has such an id keeps the name-based id, and gets the albums without one.
class Namesakes {
 public:
  using ArtistSlot = std::function<Slot(const ItemId&)>;

  /// Among the artists named like `artist`, returns the one whose id derives from the name alone.
  [[nodiscard]] Slot first_of(Slot artist) const;
  /// Reassigns albums by MusicBrainz id between the artist `first` and the others of the same name.
  void divide(std::deque<LibraryGroup>& groups, Slot first, const ArtistSlot& slot_of);

  [[nodiscard]] bool has(const ItemId& id) const;
  /// The ids of the item's artists that needed an id of their own because another has their name.
  [[nodiscard]] std::vector<ItemId> named_in(const ItemDetails& details) const;

 private:
  friend struct ImageMembers;

  struct Later {
    ItemId id;
    Slot first = no_slot;
    Slot slot = no_slot;
    std::uint32_t identity = 0;
  };

  std::vector<Later> later_;
};

}  // namespace hearth::home
