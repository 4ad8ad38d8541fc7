#pragma once
// /api/v1/session: who is signed in, signing in and signing out.

#include "nodes/common/http/uri.hpp"
#include "nodes/home/api/api.hpp"
#include "nodes/home/auth/access.hpp"
#include "nodes/home/auth/credential_check.hpp"
#include "nodes/home/media/library.hpp"

#include <functional>
#include <optional>
#include <string>

namespace hearth::gateway {

inline constexpr const char* session_path = "/api/v1/session";

/// For the holder of the local token. `access` must outlive the router.
void add_local_session_routes(http::Router& router, const Access& access, bool is_home);

/// For a browser with `login`, to which the library of `context` is bound.
void add_login_session_routes(http::Router& router, const ApiContext& context, const NodeId& home,
                              const home::Grant& login);

/// Describes the session of `login`, whose routes are in `router`.
[[nodiscard]] http::Response login_session(const http::Router& router, const NodeId& home,
                                           const home::Grant& login, const RemotePlay* remote_play);

/// Returns the `login_session` of a browser that has just signed in.
using DescribeLogin = std::function<http::Response(const Verified&)>;

/// For anybody on the internet. `check` must outlive the router.
void add_sign_in_routes(http::Router& router, CredentialCheck& check,
                        const DescribeLogin& describe);

/// Returns the query of a GET of `path` that has wait=1, and nothing for any other request.
[[nodiscard]] std::optional<http::Query> waiting_query(const http::Request& request,
                                                       const std::string& path);

/// A long poll that gives the answer to GET /api/v1/session?wait=1. It ends when the login or link
/// does, when the digest of its person's folders differs from a given `scope`, or else after 50 s.
/// `library` is the home's own, and is not bound to `grant`.
Task<http::Response> watch_grant(http::EventLoop& loop, media::Library library, home::Grant grant,
                                 std::optional<std::string> scope = {});

/// Returns the value of the request's login cookie. At a LAN address, it is the one for `home`.
[[nodiscard]] std::optional<std::string> login_cookie(const http::Request& request,
                                                      const NodeId& home);

/// Returns the answer to a request on the public origin that has no valid login.
[[nodiscard]] http::Response signed_out_response(const http::Request& request, const NodeId& home,
                                                 const Error& why);

}  // namespace hearth::gateway
