#pragma once
// The id of a file follows its path, and that of an album or a series follows its tags, so either
// can come to name something else, or more. A link therefore stores what it was given.
// docs/dev/formats/access.md has the rules.

#include "actors/library/lists/given_files.hpp"
#include "actors/library/lists/library_items.hpp"
#include "messages/home/access_messages.hpp"

#include <vector>

namespace hearth::home {

/// The files of a linked album, series or season. Both lists are empty for any other item.
struct LinkedFiles {
  bool is_another_item = false;  ///< The id names something of which the link was given nothing.
  std::vector<Slot> given = {};
  std::vector<Slot> withheld = {};
};

// `items` are the owner's in all of these.

[[nodiscard]] LinkedFiles files_of_link(const Grant& link, const LibraryItems& items);
/// A scope with the given files and their pictures, and without the withheld ones.
[[nodiscard]] LibraryScope scope_of_given(const LinkedFiles& files, const CatalogueStore& store);
/// The album, series or season that the link means by one of its files.
[[nodiscard]] ItemId linked_group(const Grant& link, Slot file, const LibraryItems& items);
[[nodiscard]] LinkDoubts doubts_about(const Grant& link, const LibraryItems& items);

/// LinkUpdates returns links as they should be stored.
struct LinkUpdates {
  const LibraryItems& items;
  const CatalogueStore& known;  ///< See `KnownItems`.
  std::uint64_t salt = 0;       ///< See given_files.hpp.

  /// With all that its item has now, as its owner gives it.
  [[nodiscard]] Grant approved(Grant link) const;
  /// After its owner has edited its playlist, which had the entries `before`.
  [[nodiscard]] Grant edited(Grant link, const std::vector<ItemId>& before) const;
  /// After a scan, or without `arrivals` before one. It follows an item that changes step by step,
  /// is renamed or gets a better copy, and stays as it is while that is gone.
  [[nodiscard]] Grant followed(Grant link, Arrivals* arrivals) const;
};

}  // namespace hearth::home
