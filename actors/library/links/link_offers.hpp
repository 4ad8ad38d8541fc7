#pragma once
// What the owner of a share link is asked to confirm.

#include "actors/library/entries/catalogue_store.hpp"
#include "messages/home/access_messages.hpp"

#include <vector>

namespace hearth::home {

/// Returns the folder at the path of the folder `gone`, or `no_slot`. Only a disk without stable
/// inodes has one, because there an edit of every file looks like a new folder.
[[nodiscard]] Slot folder_in_place_of(const ItemId& gone, const CatalogueStore& store);

/// Adds the count, the first ids and the digest of the files that a link to `item` withholds.
[[nodiscard]] LinkDoubts with_withheld(LinkDoubts doubts, std::vector<Slot> withheld,
                                       const ItemId& item, const CatalogueStore& store);

}  // namespace hearth::home
