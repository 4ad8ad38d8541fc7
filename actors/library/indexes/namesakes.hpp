#pragma once

#include "actors/library/entries/slot_index.hpp"
#include "messages/home/item_details.hpp"

#include <cstdint>
#include <deque>
#include <functional>
#include <vector>

namespace hearth::home {

struct LibraryGroup;

/// Namesakes separates artists that share a name but have different MusicBrainz ids. The one whose
/// album was added first keeps the name's `group_id`, and gets the albums without a MusicBrainz id.
class Namesakes {
 public:
  using ArtistSlot = std::function<Slot(const ItemId&)>;

  /// Of the artists that share the name of `artist`, the one that has the name's `group_id`.
  [[nodiscard]] Slot first_of(Slot artist) const;
  /// Redistributes albums by MusicBrainz id among `first` and the other artists of its name.
  void divide(std::deque<LibraryGroup>& groups, Slot first, const ArtistSlot& slot_of);

  [[nodiscard]] bool has(const ItemId& id) const;
  /// The ids of those artists of a track or an album who were split off from a namesake.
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
