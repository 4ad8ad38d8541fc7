#pragma once

#include "actors/library/lists/library_items.hpp"

#include <map>
#include <string>
#include <string_view>

namespace hearth::home {

/// MusicDescriber adds to the tracks, albums and artists of one answer what follows from their
/// neighbours in the caller's scope.
class MusicDescriber {
 public:
  explicit MusicDescriber(const LibraryItems& items) : items_(items) {}

  /// With `as_tagged`, the disc number stays that of the tag.
  void describe_track(Slot track, bool as_tagged, Item& item);
  void describe_album(Slot album, Item& item);
  void describe_artist(Slot artist, Item& item);

 private:
  void describe_namesakes(Item& item) const;
  ItemId first_artist(std::string_view credit, std::string_view list);
  [[nodiscard]] Slot portrait_near(const LibraryGroup& album, const Item& artist, bool is_its_own);

  const LibraryItems& items_;
  std::map<std::string, ItemId> artist_ids_;  ///< By tags. A page has few distinct artists.
};

/// Gives the albums in `page`, which lists what `narrow` sees, their ids in `wide`.
void widen_album_ids(const LibraryItems& narrow, const LibraryItems& wide, ItemsPage& page);

}  // namespace hearth::home
