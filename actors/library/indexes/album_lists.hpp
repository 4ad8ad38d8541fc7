#pragma once

#include "actors/library/entries/catalogue_store.hpp"

namespace hearth::home {

/// Whether a playlist file is what a ripper leaves beside an album: all of the album or of a disc,
/// in its order, and nothing else. It stays one when the tracks are converted, renamed or moved
/// away. A selection or another order is somebody's playlist.
[[nodiscard]] bool lists_one_album(const CatalogueStore& store, Slot playlist);

}  // namespace hearth::home
