#pragma once

#include "nodes/home/api/api.hpp"

namespace hearth::gateway {

/// Adds the routes that change favourites, play counts, positions, playlists and the queue.
void add_personal_routes(http::Router& router, const ApiContext& context);

}  // namespace hearth::gateway
