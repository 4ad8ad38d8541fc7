#pragma once

#include "actors/library/entries/catalogue_store.hpp"
#include "actors/library/indexes/search_index.hpp"

#include <cstdint>
#include <map>
#include <vector>

namespace hearth::home {

/// UntaggedTracks lets a search find the tracks that have neither artist nor album by the names of
/// their folders. It numbers them densely, so that other files cost it no memory or search time.
class UntaggedTracks {
 public:
  void update(const CatalogueStore& store, Slot slot);
  /// Sets the flag in `hits` of each track that matches `query` once the names of its folders in
  /// `scope` are added. It skips a track below a folder that is itself a hit.
  void add_matches(const CatalogueStore& store, const LibraryScope& scope, const SearchQuery& query,
                   std::vector<std::uint8_t>& hits) const;

 private:
  std::map<Slot, Slot> numbers_;  ///< Maps a slot of the store to its slot in `texts_`.
  std::vector<Slot> free_;
  SearchIndex texts_;
};

}  // namespace hearth::home
