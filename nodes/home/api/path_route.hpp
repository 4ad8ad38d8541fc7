#pragma once

#include "actors/client/home_views.hpp"

#include <nlohmann/json_fwd.hpp>
#include <string_view>

namespace hearth::gateway {

/// The name of a path in the API and in metrics.
[[nodiscard]] std::string_view path_name(home::PathKind path);

/// The body of `GET /api/v1/homes/{home}/path`.
[[nodiscard]] nlohmann::ordered_json path_json(const NodeId& home, const client::PathView& view);

}  // namespace hearth::gateway
