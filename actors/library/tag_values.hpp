#pragma once
// How tags and folder names are interpreted when files are grouped.

#include "actors/library/catalogue_store.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

/// The artists in a tag, divided at ";", " / " and "feat.". Commas, "&" and a bare "/" occur in
/// names and do not divide.
[[nodiscard]] std::vector<std::string_view> artists_in(std::string_view tag);
/// The first of them, or an empty name.
[[nodiscard]] std::string_view main_artist(std::string_view tag);
/// The genres in a tag, divided at ";", "/" and ",".
[[nodiscard]] std::vector<std::string_view> genres_in(std::string_view tag);

struct DiscName {
  std::string_view rest;   ///< What stands before the disc number, or all if there is none.
  std::uint32_t disc = 0;  ///< Zero: none.
};
/// Reads a folder name or album title such as "CD2", "Disc 1 - Live" or "The Wall (Disk 2)".
[[nodiscard]] DiscName split_disc(std::string_view name);
/// An album tag without its disc number.
[[nodiscard]] std::string_view album_title(std::string_view tag);
/// From the disc tag, the album tag or the folder name. It is at least 1.
[[nodiscard]] std::uint32_t disc_of(const CatalogueStore& store, const StoredEntry& track);

/// Whether an image is named like a cover or a poster. It then is in its folder, but in no view.
[[nodiscard]] bool is_artwork(const StoredEntry& entry);
/// When a photo or film was taken, or else last modified, in Unix seconds.
[[nodiscard]] std::int64_t date_of(const StoredEntry& entry);
/// That date as YYYY-MM in the camera's time zone.
[[nodiscard]] std::string month_of(const StoredEntry& entry);

/// The id of an artist, album, genre or month. Only an album has an `artist`. Favourites and
/// bookmarks store these ids, so the derivation in docs/dev/formats/views.md must not change.
[[nodiscard]] ItemId group_id(Collection collection, std::string_view name,
                              std::string_view artist = {});

}  // namespace hearth::home
