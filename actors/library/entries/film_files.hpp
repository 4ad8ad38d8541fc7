#pragma once
// How the videos in a store relate to the files beside them and to their series.

#include "actors/library/entries/catalogue_store.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

/// All is empty for a file that is no video.
[[nodiscard]] const FilmFacts& film_facts(const StoredEntry& entry);
/// Whether it is a film, an episode or an extra, and so none of the family's own.
[[nodiscard]] bool is_production(const StoredEntry& entry);

/// Whether it is a clip that is short enough for a Live Photo.
[[nodiscard]] bool may_be_motion(const StoredEntry& entry);
/// The photo that makes a Live Photo with `video`, or `no_slot`.
[[nodiscard]] Slot still_of(const CatalogueStore& store, const StoredEntry& video);
/// The reverse.
[[nodiscard]] Slot motion_of(const CatalogueStore& store, const StoredEntry& still);

/// The images in the folder of `video` that have its name.
[[nodiscard]] std::vector<Slot> images_named_like(const CatalogueStore& store,
                                                  const StoredEntry& video);
/// The image in `directory` with the first of `stems` that there is, in lower case or with a
/// capital, or `no_slot`. `neighbour` is any entry of the same media folder.
[[nodiscard]] Slot find_image(const CatalogueStore& store, const StoredEntry& neighbour,
                              std::string_view directory, const std::vector<std::string>& stems);

/// The series of an episode as one scope sees it. Its views are valid until the store changes.
struct SeenSeries {
  std::string_view title;
  std::uint32_t year = 0;
  const StoredSeries* folder = nullptr;  ///< Null if there is none, or it is outside of the scope.
  WorkIds ids = {};                      ///< Those in the name of that folder.

  [[nodiscard]] ItemId id() const;
  [[nodiscard]] ItemId season_id(std::uint32_t season) const;
};

[[nodiscard]] SeenSeries series_of(const CatalogueStore& store, const LibraryScope& scope,
                                   const StoredEntry& episode);

/// Any episode whose series has this folder, or `no_slot`.
[[nodiscard]] Slot episode_in(const CatalogueStore& store, const LibraryPlace& series);
/// The path of the folder of an episode's series, and otherwise that of the file's own folder.
[[nodiscard]] std::string_view filing_folder(const CatalogueStore& store, const StoredEntry& file);

/// If a new release reads an episode into another series or season, `after` remembers the ids of
/// the old ones, which marks and links may name. Moving the episode elsewhere ends that.
void keep_former_series(const CatalogueEntry& before, CatalogueEntry& after);

/// The number of an episode, or the highest one if it has none.
[[nodiscard]] std::uint32_t episode_rank(const FilmFacts& facts);
/// Whether `one` is listed before `other`. Specials come last, and so do unnumbered episodes.
[[nodiscard]] bool is_earlier_episode(const StoredEntry& one, const StoredEntry& other);
/// A sort key for the same order. It is unique.
[[nodiscard]] std::string episode_key(const StoredEntry& episode);

}  // namespace hearth::home
