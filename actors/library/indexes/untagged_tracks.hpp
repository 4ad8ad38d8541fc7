#pragma once

#include "actors/library/entries/catalogue_store.hpp"
#include "actors/library/indexes/search_index.hpp"

#include <cstdint>
#include <map>
#include <vector>

namespace hearth::home {

/// UntaggedTracks lets a search find tracks without artist and album tags by their folders' names.
/// Its search index has its own dense numbering, so tagged files cost it no memory or search time.
class UntaggedTracks {
 public:
  void update(const CatalogueStore& store, Slot slot);
  /// Sets `hits[slot]` for each untagged track whose title, file name and folder names match. Only
  /// what the user may see (`scope`) counts. Tracks below a folder already in `hits` are skipped.
  void add_matches(const CatalogueStore& store, const LibraryScope& scope, const SearchQuery& query,
                   std::vector<std::uint8_t>& hits) const;

 private:
  std::map<Slot, Slot> numbers_;  ///< Maps a track's catalogue index to its index in `texts_`.
  std::vector<Slot> free_;
  SearchIndex texts_;
};

}  // namespace hearth::home
