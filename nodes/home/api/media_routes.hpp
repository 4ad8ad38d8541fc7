#pragma once
// /media/… and /art/…: bytes for any player that holds the URL, without a token.

#include "nodes/common/http/event_loop.hpp"
#include "nodes/common/http/router.hpp"
#include "nodes/home/api/api.hpp"

namespace hearth::gateway {

/// `loop` must outlive the router.
void add_media_routes(http::Router& router, http::EventLoop& loop, const ApiContext& context);

}  // namespace hearth::gateway
