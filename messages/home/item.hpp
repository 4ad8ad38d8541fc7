#pragma once

#include "messages/base/ids.hpp"
#include "messages/base/special_members.hpp"
#include "messages/home/item_details.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace hearth::home {

/// Numbers are stored: append only.
enum class ItemKind : std::uint8_t { container = 0, audio = 1, video = 2, image = 3 };

inline constexpr std::size_t film_parts_max = 100;
inline constexpr std::size_t film_versions_max = 16;

/// One of the files that play as one film.
struct FilmPart {
  ItemId id;
  std::uint64_t duration_ms = 0;
  friend bool operator==(const FilmPart&, const FilmPart&) = default;
};

/// One thing in the library as clients see it. Numbers are 0 and texts empty where they do not
/// apply or are not known.
struct Item {
  HEARTH_DECLARE_SPECIAL_MEMBERS(Item);

  ItemId id;
  ItemId parent;  ///< Zero: stands at the root.
  ItemKind kind = ItemKind::container;
  std::string title;  ///< From the tags, else the file name without extension. UTF-8, NFC.
  std::string artist;
  std::string album;
  std::uint32_t track = 0;
  std::uint64_t duration_ms = 0;
  std::uint32_t width = 0;
  std::uint32_t height = 0;
  std::optional<std::int64_t> taken_at_s;  ///< Unix seconds. A time without a zone counts as UTC.
  std::uint64_t size = 0;                  ///< Bytes.
  std::string mime;
  std::string extension;  ///< Of the file, lower case, without the dot: URLs end in it.
  std::int64_t added_at_ms = 0;
  ItemVersion version;
  std::string art_extension;  ///< Of its cover, likewise; empty: it has none.

  Collection collection = Collection::folder;
  ItemDetails details = {};
  ItemContext context = {};

  // The rest is worked out for each answer, as `context` is.
  /// The film or episode that lists show in place of this file. Zero: they show the file itself.
  ItemId card = {};
  /// Of the first of several files that play as one film. `duration_ms` is then their sum, and
  /// every rendition but the original is of the whole film.
  std::vector<FilmPart> parts = {};
  /// All versions of a film or an episode that has several, with what a player needs of each.
  std::vector<Item> versions = {};
  friend bool operator==(const Item&, const Item&) = default;
};

/// The id under which the tracks that were chosen for `video` are kept: its series, or its card.
[[nodiscard]] inline ItemId series_or_card_of(const Item& video) {
  if (!video.context.film.series.is_zero()) {
    return video.context.film.series;
  }
  return video.card.is_zero() ? video.id : video.card;
}

}  // namespace hearth::home
