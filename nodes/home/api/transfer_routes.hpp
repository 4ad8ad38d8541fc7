#pragma once

#include "nodes/home/api/api.hpp"

namespace hearth::gateway {

/// Adds the routes that export and import the caller's personal data.
void add_transfer_routes(http::Router& router, const ApiContext& context);

}  // namespace hearth::gateway
