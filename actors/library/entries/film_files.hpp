#pragma once

#include "actors/library/entries/catalogue_store.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace hearth::home {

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
/// Looks in `directory` for an image named like each of `stems` in turn ("poster" finds
/// "poster.jpg" or "Poster.png"), or returns `no_slot`. `neighbour` only selects the media folder.
[[nodiscard]] Slot find_image(const CatalogueStore& store, const StoredEntry& neighbour,
                              std::string_view directory, const std::vector<std::string>& stems);

/// An episode's series as one user sees it: described by its folder if the user may see that, and
/// otherwise by the episode alone. It points into the store, and is valid until that changes.
struct SeenSeries {
  std::string_view title;
  std::uint32_t year = 0;
  const StoredSeries* folder = nullptr;  ///< The series' folder. Null if absent or not visible.
  WorkIds ids = {};                      ///< The database ids in the name of the series' folder.
  /// The id in the whole library, if the series' folder is not visible and names it differently.
  ItemId hidden = {};
  /// Likewise, but from that folder's name alone. It goes into `id`, so that two series stay apart
  /// although their episodes both call them "Season 1".
  ItemId by_folder = {};

  [[nodiscard]] ItemId id() const;
  [[nodiscard]] ItemId season_id(std::uint32_t season) const;
  /// The `exact_group_id` of the series and of a season.
  [[nodiscard]] std::pair<ItemId, ItemId> exact_ids(std::uint32_t season) const;
};

[[nodiscard]] SeenSeries series_of(const CatalogueStore& store, const LibraryScope& scope,
                                   const StoredEntry& episode);

/// Returns any one episode of the series whose folder is `series`, or `no_slot`.
[[nodiscard]] Slot episode_in(const CatalogueStore& store, const LibraryPlace& series);
/// The folder, relative to its media folder, of an episode's series if any, or else of `file`.
[[nodiscard]] std::string_view filing_folder(const CatalogueStore& store, const StoredEntry& file);

/// Series and season ids are hashed from names. If a Hearth update or online lookup changes them,
/// this saves the old ids in `after` for favourites and links. A move to another series drops them.
void keep_former_series(const CatalogueEntry& before, CatalogueEntry& after);

/// The episode's number for sorting. Its disc counts first, because each disc may number its files
/// anew. An unnumbered episode comes last.
[[nodiscard]] std::uint64_t episode_rank(const StoredEntry& episode);
/// Orders by season, with specials last, and then by number, with unnumbered episodes last.
[[nodiscard]] bool is_earlier_episode(const StoredEntry& one, const StoredEntry& other);
/// A unique sort key that gives the order of `is_earlier_episode`.
[[nodiscard]] std::string episode_key(const StoredEntry& episode);

/// Whether a file's name without its extension is a UUID, as in a library of Apple Photos.
[[nodiscard]] bool is_uuid_stem(std::string_view stem);

}  // namespace hearth::home
