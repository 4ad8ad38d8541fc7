#pragma once

#include "nodes/common/http/router.hpp"

namespace hearth::dlna {
class PermanentServer;
}

namespace hearth::setup {

/// Adds /api/v1/manage/dlna and /api/v1/manage/networks. `server` must outlive the router.
void add_dlna_routes(http::Router& router, dlna::PermanentServer& server);

}  // namespace hearth::setup
