#pragma once

#include "nodes/common/http/event_loop.hpp"
#include "nodes/common/http/router.hpp"
#include "nodes/home/setup/home_setup.hpp"

namespace hearth::setup {

/// Adds /api/v1/setup, which is for the local origin only. `loop` and `setup` must outlive the
/// router, and the loop must have stopped when the router is destroyed.
void add_setup_routes(http::Router& router, http::EventLoop& loop, HomeSetup& setup,
                      const UserPlaces& user);

}  // namespace hearth::setup
