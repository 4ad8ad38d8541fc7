#pragma once

#include "actors/library/library_items.hpp"

#include <map>
#include <string>

namespace hearth::home {

/// ItemDescriber makes the items of one answer, each with its `ItemContext`.
class ItemDescriber {
 public:
  explicit ItemDescriber(const LibraryItems& items) : items_(items) {}

  [[nodiscard]] Item describe(Ref ref);

 private:
  void describe_file(Slot slot, Item& item);
  void describe_group(Slot slot, Item& item);
  void describe_list(Ref ref, Item& item) const;
  [[nodiscard]] bool is_unavailable(Slot group) const;
  [[nodiscard]] ItemId id_or_zero(Slot file) const;
  ItemId artist_id(const std::string& tag);

  const LibraryItems& items_;
  std::map<std::string, ItemId> artist_ids_;  ///< By tag. A page has few distinct artists.
};

}  // namespace hearth::home
