#pragma once

#include "nodes/home/api/api.hpp"

#include <string>

namespace hearth::gateway {

/// The handler of /homes/{home}/items/{item}/queue, which says what Play on an item queues.
[[nodiscard]] http::RouteHandler queue_route(const ApiContext& context);

/// Error: `value_invalid` unless `day` is empty or a date as YYYY-MM-DD.
[[nodiscard]] Result<void> check_day(const std::string& day);

}  // namespace hearth::gateway
