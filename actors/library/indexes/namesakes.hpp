#pragma once

#include "actors/library/entries/slot_index.hpp"
#include "messages/home/item_details.hpp"

#include <cstdint>
#include <deque>
#include <functional>
#include <vector>

namespace hearth::home {

struct LibraryGroup;

/// Namesakes tells apart the artists that have one name and different MusicBrainz ids. The one with
/// the oldest album keeps the id that follows from the name, and the albums that state no id.
class Namesakes {
 public:
  /// Finds or adds the artist with this id.
  using ArtistSlot = std::function<Slot(const ItemId&)>;

  /// The artist whose id follows from the name of `artist`.
  [[nodiscard]] Slot first_of(Slot artist) const;
  /// Shares out the albums of `first` and of its namesakes anew.
  void divide(std::deque<LibraryGroup>& groups, Slot first, const ArtistSlot& slot_of);

  [[nodiscard]] bool has(const ItemId& id) const;
  /// The value for `ItemContext::namesakes` of a track or an album.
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
