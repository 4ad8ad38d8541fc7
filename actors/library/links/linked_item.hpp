#pragma once

#include "actors/library/indexes/library_view.hpp"
#include "actors/library/lists/catalogue_index.hpp"
#include "messages/home/library_answer.hpp"

namespace hearth::home {

/// LinkedItem is the library as the holder of a share link sees it: one item of the owner's and
/// what that contains, read-only, without its parents and without personal data.
class LinkedItem {
 public:
  /// `owner` is the library view of the share link's owner. `index` must outlive this object. The
  /// link's holder may know `root` as `alias`, as an album's id can change if files are hidden.
  LinkedItem(const CatalogueIndex& index, const LibraryView& owner, const ItemId& root,
             bool has_all_parts = false, const ItemId& alias = {});

  /// Answers `BrowseItems`, where the parent zero is the linked item, and `ShowItem`. Errors: those
  /// of `CatalogueIndex`, `item_unknown` outside the link, and `not_allowed` for other questions.
  [[nodiscard]] Result<ItemsPage> answer(const LibraryQuestion& question) const;
  /// Returns the access scope for streaming `item`. It allows nothing if `item` is not shared.
  [[nodiscard]] LibraryScope scope_for(const ItemId& item) const;
  [[nodiscard]] bool knows_cards() const { return view_.knows_cards(); }
  [[nodiscard]] const LinkApproval& approved() const { return view_.approved(); }

 private:
  [[nodiscard]] bool contains(const ItemId& item) const;
  [[nodiscard]] Result<ItemsPage> redacted(Result<ItemsPage> page) const;

  const CatalogueIndex& index_;
  ItemId root_;
  ItemId alias_;
  bool is_folder_;
  /// Whether a share link to the first part of a film also serves the later parts.
  bool has_all_parts_;
  LibraryView view_;  ///< The owner's view, narrowed to `root_` if that is a folder.
};

}  // namespace hearth::home
