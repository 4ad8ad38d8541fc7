#pragma once

#include "actors/library/entries/catalogue_store.hpp"

namespace hearth::home {

/// Guesses whether a CD ripper wrote this playlist file: it lists one whole album or disc, in
/// order. The guess tolerates tracks that were later converted, renamed or moved. A selection of
/// tracks, or another order, counts as a person's own playlist.
[[nodiscard]] bool lists_one_album(const CatalogueStore& store, Slot playlist);

}  // namespace hearth::home
