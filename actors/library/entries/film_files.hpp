#pragma once
// How the videos in a store relate to the files beside them and to their series.

#include "actors/library/entries/catalogue_store.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

/// Returns empty facts for an entry that has none, such as a song.
[[nodiscard]] const FilmFacts& film_facts(const StoredEntry& entry);
/// Whether it is a film, an episode or an extra, as opposed to a home video.
[[nodiscard]] bool is_production(const StoredEntry& entry);

/// Whether it is a home video of at most six seconds, and so may belong to a Live Photo.
[[nodiscard]] bool may_be_motion(const StoredEntry& entry);
/// The photo that makes a Live Photo with `video`, or `no_slot`.
[[nodiscard]] Slot still_of(const CatalogueStore& store, const StoredEntry& video);
/// The video that makes a Live Photo with `still`, or `no_slot`.
[[nodiscard]] Slot motion_of(const CatalogueStore& store, const StoredEntry& still);

[[nodiscard]] std::vector<Slot> images_named_like(const CatalogueStore& store,
                                                  const StoredEntry& video);
/// The picture in `directory` whose name without extension is the earliest of `stems`, as given or
/// capitalised, or `no_slot`. `neighbour` is any entry of the same media folder.
[[nodiscard]] Slot find_image(const CatalogueStore& store, const StoredEntry& neighbour,
                              std::string_view directory, const std::vector<std::string>& stems);

/// An episode's series as a caller with a given `LibraryScope` sees it. Valid until a store change.
struct SeenSeries {
  std::string_view title;
  std::uint32_t year = 0;
  const StoredSeries* folder = nullptr;  ///< The series' folder. Null if absent or not visible.
  WorkIds ids = {};                      ///< The database ids in the name of the series' folder.

  [[nodiscard]] ItemId id() const;
  [[nodiscard]] ItemId season_id(std::uint32_t season) const;
};

[[nodiscard]] SeenSeries series_of(const CatalogueStore& store, const LibraryScope& scope,
                                   const StoredEntry& episode);

/// Any episode whose series has this folder, or `no_slot`.
[[nodiscard]] Slot episode_in(const CatalogueStore& store, const LibraryPlace& series);
/// The series' folder for an episode that has one, or else the file's own, within its media folder.
[[nodiscard]] std::string_view filing_folder(const CatalogueStore& store, const StoredEntry& file);

/// If a new Hearth release or an online lookup changes an episode's series or season, `after` keeps
/// the old ids for favourites and share links. Moving the file to another series drops them.
void keep_former_series(const CatalogueEntry& before, CatalogueEntry& after);

/// The episode's number for sorting. An unnumbered episode gets `UINT32_MAX`, and so comes last.
[[nodiscard]] std::uint32_t episode_rank(const FilmFacts& facts);
/// Orders by season, with specials last, and then by number, with unnumbered episodes last.
[[nodiscard]] bool is_earlier_episode(const StoredEntry& one, const StoredEntry& other);
/// A unique sort key that gives the order of `is_earlier_episode`.
[[nodiscard]] std::string episode_key(const StoredEntry& episode);

}  // namespace hearth::home
