#pragma once

#include "nodes/common/http/router.hpp"
#include "nodes/home/renderer/renderer_service.hpp"

namespace hearth::renderer {

/// Adds the routes below /api/v1/renderers, for `listener`.
void add_renderer_routes(http::Router& router, RendererService& renderers,
                         const Listener& listener);

}  // namespace hearth::renderer
