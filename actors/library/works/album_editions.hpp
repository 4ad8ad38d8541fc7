#pragma once
// Tells apart albums that have one title and one artist: releases, editions and copies.

#include "actors/library/entries/catalogue_store.hpp"

#include <string>
#include <vector>

namespace hearth::home {

struct AlbumEdition {
  std::string label;  ///< Unique among the album's editions, and part of the edition's id.
  std::vector<Slot> tracks;
};

/// Divides tracks of one album title and artist, in any order, into editions as in
/// docs/dev/formats/views.md: those with an album tag first, oldest first. Empty for one edition or
/// too many tracks. With `is_compilation`, folders of different years may form one edition.
[[nodiscard]] std::vector<AlbumEdition> editions_among(const CatalogueStore& store,
                                                       const std::vector<Slot>& tracks,
                                                       bool is_compilation);

}  // namespace hearth::home
