#pragma once
// Derives the details of TV seasons and series. Their `picture` is a representative episode.

#include "actors/library/indexes/library_groups.hpp"

#include <vector>

namespace hearth::home {

/// Fills in the title, year, picture and date added of `season`. `episodes` must not be empty.
void summarise_season(const CatalogueStore& store, const LibraryScope& scope,
                      const std::vector<Slot>& episodes, LibraryGroup& season);
/// Fills in the details of `series` from its seasons, so call `summarise_season` on those first.
void summarise_series(const CatalogueStore& store, const LibraryScope& scope,
                      const LibraryGroups& groups, LibraryGroup& series);
/// A series whose folder is outside `scope` may have only a name such as "Season 1". This numbers
/// those that share one, and appends the retitled ones to `changed`. No group may be outdated.
void number_nameless_series(const CatalogueStore& store, const LibraryScope& scope,
                            std::deque<LibraryGroup>& groups, std::vector<Slot>& changed);

}  // namespace hearth::home
