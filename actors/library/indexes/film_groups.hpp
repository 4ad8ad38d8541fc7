#pragma once
// Summarises seasons and series. Their `picture` is the episode that supplies their details.

#include "actors/library/indexes/library_groups.hpp"

#include <vector>

namespace hearth::home {

/// Precondition: `episodes` is not empty.
void summarise_season(const CatalogueStore& store, const LibraryScope& scope,
                      const std::vector<Slot>& episodes, LibraryGroup& season);
/// Precondition: `summarise_season` has run for each season of `series`.
void summarise_series(const CatalogueStore& store, const LibraryScope& scope,
                      const LibraryGroups& groups, LibraryGroup& series);

}  // namespace hearth::home
