#pragma once
// The one rule for "the same film or episode". Cards, marks, playlists and links all go by it.
// docs/dev/formats/films.md states it in words.

#include "actors/library/entries/film_files.hpp"

#include <array>
#include <cstdint>

namespace hearth::home {

/// Takes any entry. Its `name` is zero unless it is a film or an episode that may have versions.
/// A scope that lacks the folder of a series goes by the episodes' own names.
[[nodiscard]] Work work_of(const CatalogueStore& store, const LibraryScope& scope,
                           const StoredEntry& entry);

/// Two files that are one work share one of these. Zero stands for none.
[[nodiscard]] std::array<std::uint64_t, 4> lookup_keys(const Work& work);

/// Of several, the greatest counts.
enum class WorkVerdict : std::uint8_t {
  unrelated,  ///< Nothing connects the two.
  same,       ///< They are one film, or have an episode in common.
  different,  ///< There is evidence against that.
};

[[nodiscard]] WorkVerdict weigh(const Work& one, const Work& other);

/// Whether `heir` is only another copy of `former` in its place. This is the stricter test by which
/// a share link may follow.
[[nodiscard]] bool is_upgrade(const Work& former, const Work& heir);

/// Gives a video that an earlier release or an import described the keys that a scan would.
[[nodiscard]] CatalogueEntry with_complete_keys(CatalogueEntry video);

}  // namespace hearth::home
