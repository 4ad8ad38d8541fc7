#pragma once
// How tags and folder names are interpreted when files are grouped.

#include "actors/library/entries/slot.hpp"
#include "messages/home/item_details.hpp"

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

/// The values in a tag, without outer spaces. `separators` are in lower case, and begin with a
/// space or with punctuation up to ";".
[[nodiscard]] std::vector<std::string_view> split_tag(
    std::string_view tag, std::initializer_list<std::string_view> separators);
/// The artists in a tag, divided at ";", " / " and "feat.". Commas, "&" and a bare "/" occur in
/// names and do not divide.
[[nodiscard]] std::vector<std::string_view> artists_in(std::string_view tag);
/// The first of `artists_in(tag)`, or an empty name.
[[nodiscard]] std::string_view main_artist(std::string_view tag);
/// The genres in a tag, divided at ";", "/" and ",".
[[nodiscard]] std::vector<std::string_view> genres_in(std::string_view tag);

struct DiscName {
  std::string_view rest;   ///< The text before the disc number, or the whole name without one.
  std::uint32_t disc = 0;  ///< Zero if the name has no disc number.
};
/// Reads a name that ends in the side of a record or tape, such as "Live - Side B" or "Seite 2".
[[nodiscard]] DiscName split_side(std::string_view name);
/// Reads a folder name or album title such as "CD2", "Disc 1 - Live", "The Wall (Disk 2)" or
/// "Side B".
[[nodiscard]] DiscName split_disc(std::string_view name);
/// An album tag without its disc number.
[[nodiscard]] std::string_view album_title(std::string_view tag);
/// The absolute path of a track's folder, without the disc number or the disc folder at its end.
[[nodiscard]] std::string album_folder(const CatalogueStore& store, const StoredEntry& track);
/// The album's title, or empty. Without an album tag, a one-file audiobook uses its own title, and
/// other audiobooks and tracks without an artist use the name of their folder in `scope`.
[[nodiscard]] std::string album_title(const CatalogueStore& store, const LibraryScope& scope,
                                      const StoredEntry& track);
/// The disc number from the disc tag, the album tag, or the file or folder name. It is at least 1.
[[nodiscard]] std::uint32_t disc_of(const CatalogueStore& store, const StoredEntry& track);

/// When a photo or film was taken, or else last modified, in Unix seconds.
[[nodiscard]] std::int64_t date_of(const StoredEntry& entry);
/// The month of `date_of(entry)` as YYYY-MM, in the time zone `utc_offset_min`.
[[nodiscard]] std::string month_of(const StoredEntry& entry, std::int32_t utc_offset_min);

/// The id of an artist, album, genre or month. Only an album has an `artist`. Favourites and
/// bookmarks store these ids, so the derivation in docs/dev/formats/views.md must not change.
[[nodiscard]] ItemId group_id(Collection collection, std::string_view name,
                              std::string_view artist = {});

}  // namespace hearth::home
