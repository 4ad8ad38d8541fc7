#pragma once
// The summaries of seasons and series. The `picture` of each is the episode that describes it.

#include "actors/library/indexes/library_groups.hpp"

#include <vector>

namespace hearth::home {

/// Precondition: there are `episodes`.
void summarise_season(const CatalogueStore& store, const LibraryScope& scope,
                      const std::vector<Slot>& episodes, LibraryGroup& season);
/// The seasons of `series` are summarised already.
void summarise_series(const CatalogueStore& store, const LibraryScope& scope,
                      const LibraryGroups& groups, LibraryGroup& series);

}  // namespace hearth::home
