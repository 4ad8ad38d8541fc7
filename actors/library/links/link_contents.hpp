#pragma once
// A new file's id is derived from its path, and an album's or a series' id from its tags, so an id
// can come to name other or more content. A share link therefore stores what its owner shared.
// docs/dev/formats/access.md has the rules.

#include "actors/library/links/given_files.hpp"
#include "actors/library/lists/library_items.hpp"
#include "messages/home/access_messages.hpp"

#include <vector>

namespace hearth::home {

/// The files of a share link's album, series or season that the link may serve (`given`) and may
/// not serve (`withheld`). Both lists are empty for a link to any other item.
struct LinkedFiles {
  bool is_another_item = false;  ///< The link's id now names content that was never shared.
  std::vector<Slot> given = {};
  std::vector<Slot> withheld = {};
  bool has_alias = false;  ///< The whole library lists one of them under another name.
};

// In all functions of this header, `items` is the library as the share link's owner sees it.

[[nodiscard]] LinkedFiles files_of_link(const Grant& link, const LibraryItems& items);
/// Returns the access scope for a share link: its allowed files, their covers, and those of their
/// folders that hold no withheld file.
[[nodiscard]] LibraryScope scope_of_given(const LinkedFiles& files, const CatalogueStore& store);
/// Returns the id of `file`'s album or season, or of its series if `link` shares a series, or zero.
[[nodiscard]] ItemId linked_group(const Grant& link, Slot file, const LibraryItems& items);
[[nodiscard]] LinkDoubts doubts_about(const Grant& link, const LibraryItems& items);

/// LinkUpdates computes the new stored state of a share link after an approval, an edit or a scan.
struct LinkUpdates {
  const LibraryItems& items;
  const CatalogueStore& known;  ///< The last known metadata of deleted items.
  /// A salt for the hashes by which better copies of shared files are recognised. Restoring a
  /// backup changes it, so that no rescanned file passes for a better copy.
  std::uint64_t salt = 0;

  /// Returns the share link after its owner has approved all that the shared item holds now.
  [[nodiscard]] Grant approved(Grant link) const;
  /// Returns the share link after an edit of the shared playlist, which had the entries `before`.
  [[nodiscard]] Grant edited(Grant link, const std::vector<ItemId>& before) const;
  /// Updates the share link to track its item through edits, renames and better copies. The link is
  /// kept while the item is gone. `arrivals` has a finished scan's new files, or else is null.
  [[nodiscard]] Grant followed(Grant link, Arrivals* arrivals) const;
};

}  // namespace hearth::home
