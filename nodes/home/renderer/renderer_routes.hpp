#pragma once

#include "nodes/common/http/router.hpp"
#include "nodes/home/auth/capability.hpp"
#include "nodes/home/renderer/renderer_service.hpp"

namespace hearth::renderer {

/// Adds the routes below /api/v1/renderers, for `listener`. The local token needs `capabilities`
/// for its media URLs, and they must outlive the router.
void add_renderer_routes(http::Router& router, RendererService& renderers, const Listener& listener,
                         const gateway::Capabilities* capabilities = nullptr);

}  // namespace hearth::renderer
