#pragma once
// Decides whether two files are the same film or episode. Cards, marks, playlists and links all use
// this one rule, which docs/dev/formats/films.md describes.

#include "actors/library/entries/film_files.hpp"

#include <array>
#include <cstdint>

namespace hearth::home {

/// Returns what identifies the film or episode in `entry`. Its `name` is zero for any other entry,
/// or one that cannot have versions. If `scope` lacks the series' folder, the series is named by
/// the episode's own name.
[[nodiscard]] Work work_of(const CatalogueStore& store, const LibraryScope& scope,
                           const StoredEntry& entry);

/// Two files of the same work share at least one of these keys. Zero means no key.
[[nodiscard]] std::array<std::uint64_t, 4> lookup_keys(const Work& work);

/// The result of comparing two works. When several results are combined, the greatest wins.
enum class WorkVerdict : std::uint8_t {
  unrelated,  ///< Nothing connects the two works.
  same,       ///< The works are one film, or have an episode in common.
  different,  ///< An id, length or label shows that the works differ.
};

[[nodiscard]] WorkVerdict weigh(const Work& one, const Work& other);

/// Whether `heir` is a copy of `former` with the same cut and a similar length, filed in the same
/// folder. Share links use this test, which is stricter than `weigh`, to accept a better copy.
[[nodiscard]] bool is_upgrade(const Work& former, const Work& heir);

/// Computes the `CardKeys` that a scan would, for a video from an import or an earlier release.
[[nodiscard]] CatalogueEntry with_complete_keys(CatalogueEntry video);

}  // namespace hearth::home
