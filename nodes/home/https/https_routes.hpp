#pragma once

#include "nodes/common/http/router.hpp"
#include "nodes/home/https/https_service.hpp"

#include <optional>

namespace hearth::https {

/// Adds GET and PUT /api/v1/https. `service` outlives the router, and is empty once it has stopped.
void add_https_routes(http::Router& router, std::optional<HttpsService>& service);

}  // namespace hearth::https
