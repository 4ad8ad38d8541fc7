#pragma once
// Each operation of openapi.json lists the kinds of user that may call it, as "x-audience". One
// that has "x-can" also decides the flag of that name in the session.

#include "actors/access/rights.hpp"
#include "nodes/common/http/router.hpp"

#include <nlohmann/json_fwd.hpp>

namespace hearth::gateway {

/// Returns the word for this kind of user in an audience, which is also the session's `kind`.
[[nodiscard]] const char* audience_name(home::UserKind kind);

/// Returns the guard of a router that serves one user. A route below /api/ that has no audience is
/// served to nobody.
[[nodiscard]] http::Router::Guard audience_guard(const home::Rights& rights);

/// Returns the session's `can`: each flag is true if `router` has its operation for this user.
[[nodiscard]] nlohmann::ordered_json abilities_of(const http::Router& router,
                                                  const home::Rights& rights);

}  // namespace hearth::gateway
