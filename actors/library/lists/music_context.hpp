#pragma once

#include "actors/library/lists/library_items.hpp"

#include <map>
#include <string>
#include <string_view>

namespace hearth::home {

/// MusicDescriber adds to the tracks, albums and artists of one answer the facts that depend on
/// other files in the caller's scope, such as album ids, discs and portraits.
class MusicDescriber {
 public:
  explicit MusicDescriber(const LibraryItems& items) : items_(items) {}

  /// With `as_tagged`, the disc number is not inferred from the album's title or folder.
  void describe_track(Slot track, bool as_tagged, Item& item);
  void describe_album(Slot album, Item& item);
  void describe_artist(Slot artist, Item& item);

 private:
  void describe_namesakes(Item& item) const;
  ItemId first_artist(std::string_view credit, std::string_view list);
  [[nodiscard]] Slot portrait_near(const LibraryGroup& album, const Item& artist, bool is_its_own);

  const LibraryItems& items_;
  std::map<std::string, ItemId> artist_ids_;  ///< Caches artist ids by "artist" and "artists" tag.
};

/// Album ids depend on which folders are visible. In a `page` listed from the folder subset
/// `narrow`, this substitutes the ids that the albums have in the caller's full view `wide`.
void widen_album_ids(const LibraryItems& narrow, const LibraryItems& wide, ItemsPage& page);

}  // namespace hearth::home
