#pragma once

#include "actors/library/lists/film_context.hpp"
#include "actors/library/lists/library_items.hpp"
#include "actors/library/lists/music_context.hpp"

#include <string>

namespace hearth::home {

/// ItemDescriber builds the items of one reply, with the caller's ratings, covers and child counts.
class ItemDescriber {
 public:
  /// `with_paths` is for exports: items carry their file's path instead of its name, and are not
  /// merged with the ratings in tags, the plays of an album's tracks or a film's other files.
  explicit ItemDescriber(const LibraryItems& items, bool with_paths = false)
      : items_(items), with_paths_(with_paths), films_(items) {}

  [[nodiscard]] Item describe(Ref ref);

 private:
  [[nodiscard]] std::string name_of(const CatalogueStore& store, Slot file) const;
  void describe_file(Slot slot, Item& item);
  void describe_group(Slot slot, Item& item);
  void describe_list(Ref ref, Item& item) const;
  [[nodiscard]] bool is_unavailable(Slot group) const;
  [[nodiscard]] ItemId id_or_zero(Slot file) const;

  const LibraryItems& items_;
  bool with_paths_;
  FilmDescriber films_;
  MusicDescriber music_{items_};
};

}  // namespace hearth::home
