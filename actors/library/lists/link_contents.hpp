#pragma once
// The id of a file follows its path, and that of an album or a series follows its tags, so an id
// can come to name other or more content. A share link therefore stores what its owner shared.
// docs/dev/formats/access.md has the rules.

#include "actors/library/lists/given_files.hpp"
#include "actors/library/lists/library_items.hpp"
#include "messages/home/access_messages.hpp"

#include <vector>

namespace hearth::home {

/// The files of a linked album, series or season. Both lists are empty for any other item.
struct LinkedFiles {
  bool is_another_item = false;  ///< The link's id now names content that was never shared.
  std::vector<Slot> given = {};
  std::vector<Slot> withheld = {};
};

// In all functions of this header, `items` is the library as the link's owner sees it.

[[nodiscard]] LinkedFiles files_of_link(const Grant& link, const LibraryItems& items);
/// Returns a scope that has `files.given` and their covers, but not `files.withheld`.
[[nodiscard]] LibraryScope scope_of_given(const LinkedFiles& files, const CatalogueStore& store);
/// Returns the album or season of `file`, or its series if the link is to a series. Zero if none.
[[nodiscard]] ItemId linked_group(const Grant& link, Slot file, const LibraryItems& items);
[[nodiscard]] LinkDoubts doubts_about(const Grant& link, const LibraryItems& items);

/// LinkUpdates computes the new stored state of a share link after an approval, an edit or a scan.
struct LinkUpdates {
  const LibraryItems& items;
  const CatalogueStore& known;  ///< Describes deleted items. See `KnownItems`.
  std::uint64_t salt = 0;       ///< Is hashed into each `GivenFile::successor_key`.

  /// Returns `link` after its owner has approved everything that its item holds now.
  [[nodiscard]] Grant approved(Grant link) const;
  /// Returns `link` after its owner has edited its playlist, which had the entries `before`.
  [[nodiscard]] Grant edited(Grant link, const std::vector<ItemId>& before) const;
  /// Returns `link` after a scan, or before one if `arrivals` is null. The link follows an item
  /// that changes gradually, is renamed or gets a better copy, and is kept while the item is gone.
  [[nodiscard]] Grant followed(Grant link, Arrivals* arrivals) const;
};

}  // namespace hearth::home
