#pragma once

#include "messages/base/ids.hpp"
#include "messages/home/item.hpp"

#include <cstdint>

namespace hearth::home {

[[nodiscard]] constexpr unsigned kind_bit(ItemKind kind) {
  return 1U << static_cast<unsigned>(kind);
}

inline constexpr unsigned all_kinds = 2 * kind_bit(ItemKind::image) - 1;
inline constexpr unsigned all_but_photos = all_kinds & ~kind_bit(ItemKind::image);

/// ListForm asks for just the part of a list that a reader needs.
struct ListForm {
  unsigned kinds = all_kinds;  ///< A folder lists only the items with one of these `kind_bit`s.
  /// A folder lists all that is below it, by path. An unsorted series lists its episodes in the
  /// order in which they are watched.
  bool is_flat = false;
  bool is_brief = false;  ///< Songs and photos have only their id and their kind.
  /// Without a cursor, the page begins `lead` items before this one. It begins at the start if the
  /// list has fewer before it, or lacks it.
  ItemId near = {};
  std::uint32_t lead = 0;
  friend bool operator==(const ListForm&, const ListForm&) = default;
};

}  // namespace hearth::home
