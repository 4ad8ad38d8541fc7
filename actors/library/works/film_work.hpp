#pragma once
// Decides whether two files are the same film or episode (docs/dev/formats/films.md). This one rule
// groups a film's versions, and moves favourites, playlist entries and share links to new files.

#include "actors/library/entries/film_files.hpp"

#include <array>
#include <cstdint>

namespace hearth::home {

/// Returns what identifies the film or episode in `entry`. Its `name` is zero for any other entry,
/// or one that cannot have versions. If `scope` hides the series' folder, the series' title comes
/// from the name of the file or its own folder, unless that names only a season.
[[nodiscard]] Work work_of(const CatalogueStore& store, const LibraryScope& scope,
                           const StoredEntry& entry);

/// Returns lookup hashes, of which two files of one film or episode share a nonzero one.
[[nodiscard]] std::array<std::uint64_t, 4> lookup_keys(const Work& work);

/// Whether two videos show the same film or episode. In combining results, the greatest value wins.
enum class WorkVerdict : std::uint8_t {
  unrelated,  ///< Nothing suggests that they are one work, as with episodes 1 and 2.
  same,       ///< The works are one film, or have an episode in common.
  different,  ///< An id, length or label shows that the works differ.
};

[[nodiscard]] WorkVerdict weigh(const Work& one, const Work& other);

/// Whether both lengths are known, and as close as those of two releases of one cut usually are.
[[nodiscard]] bool have_same_length(const Work& one, const Work& other);

/// Whether a share link may switch from `former` to its replacement `heir`. Both must be the same
/// film or episode (see `weigh`), with the same cut and a similar length, and lie in the same
/// folder. A folder named after the film, or a subfolder of the series, may differ.
[[nodiscard]] bool is_upgrade(const Work& former, const Work& heir);

/// Fills in the keys that identify a film or episode, if an import or Hearth < 0.6 omitted them.
[[nodiscard]] CatalogueEntry with_complete_keys(CatalogueEntry video);

}  // namespace hearth::home
