#pragma once
// The last segment of a media URL and its query, which together name a rendition.

#include "messages/base/result.hpp"
#include "messages/home/item.hpp"
#include "messages/home/rendition.hpp"
#include "nodes/common/http/uri.hpp"

#include <string>
#include <string_view>

namespace hearth::gateway {

/// The rendition of `item` that a name and a query ask for. For a playlist it is that of the
/// segments. A film's "stream" and "index.m3u8" are planned for a player of H.264 and AAC, unless
/// the query comes from `film_query`. Errors: `not_found`, `value_invalid`.
[[nodiscard]] Result<home::Rendition> rendition_named(std::string_view name,
                                                      const http::Query& query,
                                                      const home::Item& item);

/// The query from which `rendition_named` reads this HLS rendition back unchanged.
[[nodiscard]] std::string film_query(const home::Rendition& rendition);

}  // namespace hearth::gateway
