#pragma once

#include "actors/library/indexes/search_index.hpp"
#include "actors/library/indexes/untagged_tracks.hpp"
#include "actors/library/lists/library_lists.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

namespace hearth::home {

/// ListSearch finds the members of one list that match one query. Its arguments must outlive it.
class ListSearch {
 public:
  struct Texts {
    const SearchIndex& entries;
    const UntaggedTracks& untagged;
  };

  ListSearch(const LibraryItems& items, const OpenList& list, const Texts& texts,
             const SearchQuery& query)
      : items_(items), list_(list), texts_(texts), query_(query) {}

  /// Returns the matches in the order of the list.
  [[nodiscard]] Refs matches() const { return ordered(false); }
  /// Returns the best matches first, and ties in the order of the list. If no member and no other
  /// file or folder in the caller's scope matches, it returns the members that match fuzzily.
  [[nodiscard]] Refs ranked() const;
  /// Returns the relevance of `ref`, one of `count` search results. Lower sorts first.
  [[nodiscard]] std::uint8_t place(Ref ref, std::size_t count) const;

 private:
  [[nodiscard]] Refs ordered(bool forgives) const;
  [[nodiscard]] bool scope_has_match() const;

  const LibraryItems& items_;
  const OpenList& list_;
  Texts texts_;
  const SearchQuery& query_;
  mutable std::optional<std::vector<Slot>> titled_entries_;
  mutable std::optional<std::vector<Slot>> titled_groups_;
};

}  // namespace hearth::home
