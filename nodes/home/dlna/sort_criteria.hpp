#pragma once

#include "messages/home/item.hpp"
#include "messages/home/list_options.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::dlna {

[[nodiscard]] std::string sort_capabilities();

/// Parses a list such as "+upnp:album,-dc:date". Returns nothing if a property is not sortable.
[[nodiscard]] std::optional<std::vector<home::SortKey>> parse_sort(std::string_view text);

/// A text whose byte order is the order of `keys`. Homes sort their own lists by Unicode
/// collation; this is for menus, and for search results that come from several lists.
[[nodiscard]] std::string sort_text(const home::Item& item, const std::vector<home::SortKey>& keys);

}  // namespace hearth::dlna
