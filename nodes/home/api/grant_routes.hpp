#pragma once
// The routes that manage logins, share links and app passwords.

#include "nodes/home/api/api.hpp"

namespace hearth::gateway {

/// `current` is the login that the routes serve, or zero for the holder of the local token.
void add_grant_routes(http::Router& router, const ApiContext& context,
                      const home::GrantId& current = {});

}  // namespace hearth::gateway
