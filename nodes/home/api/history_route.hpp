#pragma once
// A person's history as JSON, for the API, the household's TV and the exported file.

#include "nodes/home/api/api.hpp"

#include <functional>
#include <nlohmann/json_fwd.hpp>

namespace hearth::gateway {

/// Errors: those of a page's arguments, and `item_unknown` for a malformed `item`.
[[nodiscard]] Result<home::BrowseItems> history_question(const http::Request& request);

using DescribeItem = std::function<nlohmann::ordered_json(const home::Item&)>;

/// `page` answers a `history_question`.
[[nodiscard]] nlohmann::ordered_json history_json(const home::ItemsPage& page,
                                                  const DescribeItem& describe);

[[nodiscard]] http::RouteHandler history_route(const ApiContext& context);

/// Reads the member `change` of an undo's body. Error: `value_invalid`.
[[nodiscard]] Result<home::ChangeId> undone_change_in(const nlohmann::json& body);

}  // namespace hearth::gateway
