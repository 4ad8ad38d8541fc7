#pragma once

#include "nodes/common/http/uri.hpp"
#include "nodes/home/api/api.hpp"

namespace hearth::gateway {

/// Adds the routes that change favourites, play counts, positions, playlists and the queue.
void add_personal_routes(http::Router& router, const ApiContext& context);

/// The `changeId` of a request, or zero if it has none. Error: `value_invalid`.
[[nodiscard]] Result<home::ChangeId> change_id_in(const http::Query& query);

/// A remote home sends error codes without their details. This names the limits that it may mean.
[[nodiscard]] Error with_personal_limits(const Error& error);

}  // namespace hearth::gateway
