#pragma once
// POST /homes/{home}/digests: tells a client that keeps lists which parts of them have changed.

#include "nodes/home/api/api.hpp"

#include <string>
#include <string_view>

namespace hearth::gateway {

/// Sixteen hexadecimal digits that change with `text`.
[[nodiscard]] std::string short_digest(std::string_view text);

[[nodiscard]] http::RouteHandler digest_route(const ApiContext& context);

}  // namespace hearth::gateway
