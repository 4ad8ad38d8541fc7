#pragma once

#include "actors/library/lists/library_items.hpp"
#include "actors/library/lists/series_progress.hpp"

#include <map>

namespace hearth::home {

/// FilmDescriber adds to the videos, series, seasons and photos of one reply the facts that depend
/// on other files or on the user, such as posters, the next episode and watch progress.
class FilmDescriber {
 public:
  explicit FilmDescriber(const LibraryItems& items) : items_(items), episodes_(items) {}

  void describe(Ref ref, Item& item);
  /// Whether `item` is an episode, poster or backdrop of `root`, a series (any season) or season.
  [[nodiscard]] bool belongs_to(const ItemId& root, const ItemId& item);

 private:
  struct Pictures {
    ItemId poster;
    ItemId backdrop;
  };

  void describe_film(Slot slot, Item& item) const;
  void describe_photo(Slot slot, Item& item) const;
  void describe_episode(Slot slot, Item& item);
  void describe_group(Slot slot, Item& item);
  const Pictures& pictures_of(Slot group);
  /// Returns the id of `file`, or zero for `no_slot` and for a file that the caller may not see.
  [[nodiscard]] ItemId seen_id(Slot file) const;

  const LibraryItems& items_;
  ViewingOrder episodes_;
  std::map<Slot, Pictures> pictures_;  ///< Cached by the index of a series or season.
};

}  // namespace hearth::home
