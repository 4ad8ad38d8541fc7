#pragma once
// The questions by which a client reads a library.

#include "messages/base/ids.hpp"
#include "messages/envelope/message_kind.hpp"
#include "messages/home/list_options.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace hearth::limits {

inline constexpr std::size_t query_bytes_max = 1024;

}  // namespace hearth::limits

namespace hearth::home {

/// The children of `parent` (zero: the root) after `cursor`. Answer: `ItemsPage`.
/// Refused: `item_unknown`, `item_gone`, `cursor_invalid`, `value_invalid` (limit).
struct BrowseItems {
  static constexpr MessageKind kind{302};
  ItemId parent;
  std::string cursor;  ///< Empty: from the start. Else the `next` of a page of the same parent.
  std::uint32_t limit = 0;
  ListOptions options = {};
  /// If not empty, the caller's scope is narrowed to these folders.
  std::vector<ItemId> within = {};
  friend bool operator==(const BrowseItems&, const BrowseItems&) = default;
};

/// Items, containers included, whose title, artist or album contain every word of `query`
/// (NFC, case-folded), in any order and across these fields. Answer: `ItemsPage`.
struct SearchItems {
  static constexpr MessageKind kind{303};
  std::string query;
  std::string cursor;
  std::uint32_t limit = 0;
  /// Zero: files and folders. Else what this view, folder or other container holds.
  ItemId parent = {};
  ListOptions options = {};
  std::vector<ItemId> within = {};  ///< As in `BrowseItems`.
  friend bool operator==(const SearchItems&, const SearchItems&) = default;
};

/// Answer: `ItemsPage` with the one item.
struct ShowItem {
  static constexpr MessageKind kind{304};
  ItemId item;
  std::vector<ItemId> within = {};  ///< As in `BrowseItems`.
  /// The former id of a replaced file is answered with its heir. Who serves media leaves it off.
  bool follows_heirs = false;
  friend bool operator==(const ShowItem&, const ShowItem&) = default;
};

}  // namespace hearth::home
