#pragma once

#include "actors/library/lists/library_items.hpp"
#include "messages/home/list_options.hpp"

#include <functional>
#include <string>
#include <vector>

namespace hearth::home {

[[nodiscard]] ListChoice choice_of(Ref container, const ListOptions& options, bool is_recursive);

/// Opens the list that `choice` describes, using the cache. Its container must not be a media file.
[[nodiscard]] OpenList open_list(const LibraryItems& items, const ListChoice& choice);

/// Returns a function that makes the sort key of any item for the field and direction in `sort`.
[[nodiscard]] std::function<std::string(Ref)> field_keys(const LibraryItems& items, SortKey sort);

/// Returns a text that identifies the sort order, for use in the names of cached lists.
[[nodiscard]] std::string sort_name(const std::vector<SortKey>& sort);

}  // namespace hearth::home
