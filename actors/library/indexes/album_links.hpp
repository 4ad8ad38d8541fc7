#pragma once

#include "actors/library/entries/catalogue_store.hpp"
#include "actors/library/entries/music_tags.hpp"
#include "actors/library/works/album_credits.hpp"

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

/// How an artist or a genre appears on one album.
struct AlbumLink {
  std::string spelling;
  /// Bits of `ArtistRole`. Zero for a genre, and for an artist name that other tags override.
  std::uint32_t roles = 0;
  Slot witness = no_slot;      ///< A track to read the artist's sort name or MusicBrainz id from.
  std::uint32_t identity = 0;  ///< A hash of the artist's MusicBrainz id, or zero.
  bool has_sort_name = false;
  std::uint32_t tracks = 0;  ///< For a genre: how many of the album's tracks have it.
};

/// AlbumLinks reads which artists and genres an album's tracks name. Its arguments must outlive it.
class AlbumLinks {
 public:
  /// Returns the album's link to the artist or genre of this name, and adds it if it is missing.
  using LinkTo = std::function<AlbumLink&(Collection, std::string_view)>;

  AlbumLinks(const CatalogueStore& store, const AlbumCredits& credits)
      : store_(store), credits_(credits) {}

  void read(const std::vector<Slot>& tracks, const LinkTo& link) const;
  /// The artist of the track's album, or `unknown_artist`. It is never empty.
  [[nodiscard]] std::string_view album_artist(Slot track) const;
  [[nodiscard]] std::vector<RoleTags> roles_of(Slot track) const;

 private:
  void read_artists(const std::vector<Slot>& tracks, const LinkTo& link) const;

  const CatalogueStore& store_;
  const AlbumCredits& credits_;
};

[[nodiscard]] inline bool is_about_album_artist(std::string_view tag_name) {
  return tag_name.find("albumartist") != std::string_view::npos;
}

}  // namespace hearth::home
