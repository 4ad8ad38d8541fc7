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

/// Divides tracks of one album title and artist, in any order, into editions (see
/// docs/dev/formats/views.md), sorted by time added, with untagged albums last. Returns none for
/// one edition or too many tracks. With `is_compilation`, years do not keep folders apart.
[[nodiscard]] std::vector<AlbumEdition> editions_among(const CatalogueStore& store,
                                                       const std::vector<Slot>& tracks,
                                                       bool is_compilation);

}  // namespace hearth::home
