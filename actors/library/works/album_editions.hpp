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

/// Divides the tracks of one album title and artist by the rules in docs/dev/formats/views.md,
/// whatever their order. Editions with an album tag come first, oldest first. The result is empty
/// for one edition or too many tracks. With `is_compilation`, years keep no folders apart.
[[nodiscard]] std::vector<AlbumEdition> editions_among(const CatalogueStore& store,
                                                       const std::vector<Slot>& tracks,
                                                       bool is_compilation);

}  // namespace hearth::home
