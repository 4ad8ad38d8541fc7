#pragma once

#include "actors/library/indexes/indexed_view.hpp"
#include "actors/library/marks/smart_fields.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace hearth::home {

struct SmartTotals {
  PersonalMarks marks = {};
  std::int64_t rated_at_ms = 0;
  std::int64_t added_at_ms = 0;
  std::int64_t modified_at_ms = 0;
  std::uint64_t duration_ms = 0;
  std::uint64_t size = 0;
  std::uint32_t songs = 0;
};

/// SmartSong gives smart rules one song's fields, with the ratings and plays of `items`' account.
struct SmartSong {
  const IndexedView& items;
  Slot slot;
  SmartDefaults defaults;
  std::uint64_t seed;
  std::map<ItemId, SmartTotals>& groups;  ///< Caches the totals of albums and artists.

  /// Returns the field as text. This also works for a number, and for a date in a tag.
  [[nodiscard]] std::string text(const SmartField& field) const;
  /// Returns the multi-valued tag ("artists" or "albumartists") behind an artist field, if any.
  [[nodiscard]] std::string_view names(const SmartField& field) const;
  /// Returns a numeric or date field. An absent value counts as zero, but gives nothing for dates
  /// and ReplayGain, and in Navidrome-compatible mode also for BPM and bit depth.
  [[nodiscard]] std::optional<double> number(const SmartField& field) const;
  /// Returns bytes that sort as the field does. No key is a prefix of another.
  [[nodiscard]] std::string key(const SmartField& field) const;
};

}  // namespace hearth::home
