#pragma once

#include "actors/library/entries/slot.hpp"
#include "messages/home/item_details.hpp"

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

/// Splits a tag at `separators`, ignoring case, and trims spaces. Each separator must be in lower
/// case and start with a character no greater than ';' in ASCII, as the search skips all others.
[[nodiscard]] std::vector<std::string_view> split_tag(
    std::string_view tag, std::initializer_list<std::string_view> separators);
/// The artists in a tag, divided at ";", " / ", "feat.", "ft." and "featuring". Commas, "&" and a
/// bare "/" occur in names and do not divide.
[[nodiscard]] std::vector<std::string_view> artists_in(std::string_view tag);
[[nodiscard]] std::string_view main_artist(std::string_view tag);
/// The genres in a tag, divided at ";", "/" and ",".
[[nodiscard]] std::vector<std::string_view> genres_in(std::string_view tag);

struct DiscName {
  std::string_view rest;  ///< The text before the disc number, or the whole name without one.
  std::uint32_t disc = 0;
};
/// Reads a name that ends in the side of a record or tape, such as "Live - Side B" or "Seite 2".
[[nodiscard]] DiscName split_side(std::string_view name);
/// Reads a folder or album name such as "CD2", "Disc 1 - Live", "The Wall (Disk 2)" or "Side B".
[[nodiscard]] DiscName split_disc(std::string_view name);
[[nodiscard]] std::string_view album_title(std::string_view tag);
/// The absolute path of a track's folder, without the disc number or the disc folder at its end.
[[nodiscard]] std::string album_folder(const CatalogueStore& store, const StoredEntry& track);
/// The title of a track's album, or empty. Without an album tag, audiobooks and tracks without an
/// artist use their folder's name, or for "CD1" its parent's if `scope` shows that. An audiobook
/// file with no track number uses its own title if it is an M4B or lies directly in a media folder.
[[nodiscard]] std::string album_title(const CatalogueStore& store, const LibraryScope& scope,
                                      const StoredEntry& track);
/// The disc number from the disc tag, the album tag, or the file or folder name. It is at least 1.
[[nodiscard]] std::uint32_t disc_of(const CatalogueStore& store, const StoredEntry& track);

/// When a photo or video was taken, or else last modified, in Unix seconds.
[[nodiscard]] std::int64_t date_of(const StoredEntry& entry);
/// The month of `date_of(entry)` as YYYY-MM, in the time zone `utc_offset_min`.
[[nodiscard]] std::string month_of(const StoredEntry& entry, std::int32_t utc_offset_min);

/// The id of a group such as an artist, album, genre or series. `artist` separates groups of equal
/// `name`. Favourites store these ids, so the derivation (docs/dev/formats/views.md) is fixed.
[[nodiscard]] ItemId group_id(Collection collection, std::string_view name,
                              std::string_view artist = {});
/// The id that releases up to 0.9 gave, which told look-alike punctuation apart. Marks, links and
/// apps may still hold it.
[[nodiscard]] ItemId exact_group_id(Collection collection, std::string_view name,
                                    std::string_view artist = {});

}  // namespace hearth::home
