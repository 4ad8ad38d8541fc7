#pragma once

#include "messages/base/result.hpp"
#include "messages/home/home_messages.hpp"
#include "nodes/common/http/uri.hpp"

#include <string_view>

namespace hearth::gateway {

/// The rendition of `item` that the last segment of a URL and its query ask for. For "index.m3u8"
/// it is that of the playlist's segments. Errors: `not_found`, `value_invalid`.
[[nodiscard]] Result<home::Rendition> rendition_named(std::string_view name,
                                                      const http::Query& query,
                                                      const home::Item& item);

}  // namespace hearth::gateway
