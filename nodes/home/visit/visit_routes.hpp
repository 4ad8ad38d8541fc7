#pragma once

#include "nodes/common/http/router.hpp"
#include "nodes/home/visit/visit_service.hpp"

namespace hearth::visit {

/// Adds /api/v1/visit and the route that makes M3U URLs.
void add_visit_routes(http::Router& router, VisitService& visits);

}  // namespace hearth::visit
