#pragma once

#include "actors/library/entries/catalogue_store.hpp"

namespace hearth::home {

/// Whether a playlist file is one that a CD ripper writes: exactly one album or disc, in order.
/// That stays true if the tracks are converted, renamed or moved. A selection or another order
/// counts as a person's own playlist.
[[nodiscard]] bool lists_one_album(const CatalogueStore& store, Slot playlist);

}  // namespace hearth::home
