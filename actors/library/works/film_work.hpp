#pragma once
// The one rule for "the same film or episode". Cards, marks, playlists and dates all go by it.

#include "actors/library/entries/film_files.hpp"

#include <compare>
#include <cstdint>

namespace hearth::home {

/// Work is what a video shows, whichever release it is. The files of one work are one card.
struct Work {
  std::uint64_t key = 0;    ///< Of a film, or of a season. Zero: the video stands alone.
  std::uint32_t first = 0;  ///< This and `last` are the episodes in the file, or zero.
  std::uint32_t last = 0;
  friend auto operator<=>(const Work&, const Work&) = default;
};

/// `series` counts only for an episode.
[[nodiscard]] Work work_of(const FilmFacts& facts, const SeenSeries& series);
/// Takes any entry. A scope that lacks the folder of a series goes by the episodes' own names.
[[nodiscard]] Work work_of(const CatalogueStore& store, const LibraryScope& scope,
                           const StoredEntry& entry);

}  // namespace hearth::home
