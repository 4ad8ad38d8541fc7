#pragma once
// The routes below /api/v1/shared/, by which the app shows a share link.

#include "nodes/home/api/api.hpp"

namespace hearth::gateway {

/// The library of `context` is bound to `link`, which has been verified at `home`.
void add_shared_routes(http::Router& router, const ApiContext& context, const NodeId& home,
                       const home::Grant& link);

}  // namespace hearth::gateway
