#pragma once

#include "nodes/home/dlna/library_access.hpp"
#include "nodes/home/dlna/search_criteria.hpp"

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

namespace hearth::dlna {

/// The most objects that one search examines. Lists that match as a whole do not count.
inline constexpr std::size_t search_candidates_max = 20'000;
/// The most objects in one answer. A device asks again for the rest.
inline constexpr std::uint32_t answer_objects_max = 5000;

/// Objects of the library, each run with the container that gives them their ids.
struct Listing {
  std::vector<std::pair<ObjectId, PageRun>> runs = {};
  std::uint32_t total = 0;
};

struct TreeQuery {
  std::vector<ObjectId> containers = {};
  SearchCriteria criteria = {};
  std::vector<home::SortKey> sort = {};
  Span span = {};
  std::vector<ObjectId> parents = {};  ///< Their direct children are candidates too.
  std::vector<ObjectId> objects = {};  ///< These are candidates too.
  bool is_browse = false;              ///< An unknown parent is an error, and there is no limit.
};

/// The menus of the homes that are online. If none is, those of all, so that a search fails.
[[nodiscard]] std::vector<ObjectId> searchable_homes(const Homes& homes);

/// A search from a fixed container sees each item under only one of its ids. If the criteria ask
/// for certain ids, this replaces the query's containers with those places below `top`.
void narrow_to_ids(TreeQuery& query, const ObjectId& top, const Homes& homes);

/// Finds the matches below the containers. The home narrows the candidates by class and words, and
/// the whole expression is then evaluated here. Errors: those of the source; `limit_reached`.
Task<Listing> search_tree(LibraryAccess& library, TreeQuery query);

}  // namespace hearth::dlna
