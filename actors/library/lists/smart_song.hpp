#pragma once

#include "actors/library/lists/library_items.hpp"
#include "actors/library/marks/smart_fields.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace hearth::home {

/// What a song, or all songs of an album or an artist, come to.
struct SmartTotals {
  PersonalMarks marks = {};
  std::int64_t rated_at_ms = 0;
  std::int64_t added_at_ms = 0;
  std::int64_t modified_at_ms = 0;
  std::uint64_t duration_ms = 0;
  std::uint64_t size = 0;
  std::uint32_t songs = 0;
};

/// SmartSong gives the values of one song's fields, with the marks of the view's account.
struct SmartSong {
  const LibraryItems& items;
  Slot slot;
  SmartDefaults defaults;
  std::uint64_t seed;
  std::map<ItemId, SmartTotals>& groups;  ///< The albums and artists that have been added up.

  /// Also of a number, and of a date in a tag.
  [[nodiscard]] std::string text(const SmartField& field) const;
  /// The tag that names each artist of the field by itself, if there is one.
  [[nodiscard]] std::string_view names(const SmartField& field) const;
  /// Nothing for a number or a date that the song does not have.
  [[nodiscard]] std::optional<double> number(const SmartField& field) const;
  /// Bytes that sort as the field does. No key is the start of another.
  [[nodiscard]] std::string key(const SmartField& field) const;
};

}  // namespace hearth::home
