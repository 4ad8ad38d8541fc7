#pragma once
// The id of a file follows its path, and that of an album or a series follows its tags, so either
// can come to name something else, or more. A link therefore stores what it was given.
// docs/dev/formats/access.md has the rules.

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

/// The link with all that its item has now, as its owner gives it.
[[nodiscard]] Grant approved_link(Grant link, const LibraryItems& items);
/// The link as it should be stored after a scan. It follows an item that changes step by step, is
/// renamed or is upgraded in its place, and stays as it is while that is gone.
[[nodiscard]] Grant followed_link(Grant link, const LibraryItems& items);

[[nodiscard]] LinkDoubts doubts_about(const Grant& link, const LibraryItems& items);

}  // namespace hearth::home
