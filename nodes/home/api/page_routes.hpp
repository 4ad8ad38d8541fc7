#pragma once
// The web app: its files, and the login that opens it.

#include "nodes/common/http/router.hpp"
#include "nodes/home/auth/access.hpp"

#include <string_view>

namespace hearth::gateway {

/// Answers a request for /login.
void log_in(const Access& access, const http::ExchangePtr& exchange);

/// "/" and the app's other files.
void add_app_routes(http::Router& router);

/// The app's files and /login, for the local origin. `access` must outlive the router.
void add_page_routes(http::Router& router, const Access& access);

[[nodiscard]] bool is_page_file(std::string_view path);

/// Whether the local origin serves it without a login, as the locked page and share links need.
[[nodiscard]] bool is_open_page_file(std::string_view path);

/// The app's HTML, for the path of a share link.
[[nodiscard]] http::Response app_page(const http::Request& request, unsigned status);

/// A 401: for a browser that asks for a page, a page that tells how to come in.
[[nodiscard]] http::Response refuse_access(const http::Request& request, AccessVerdict verdict);

}  // namespace hearth::gateway
