#pragma once
// The page: plain files, and the login that opens it.

#include "nodes/api/access.hpp"
#include "nodes/http/router.hpp"

#include <string_view>

namespace hearth::gateway {

/// `access` must outlive the router.
void add_page_routes(http::Router& router, const Access& access);

[[nodiscard]] bool is_page_file(std::string_view path);

/// A 401: for a browser that asks for a page, a page that tells how to come in.
[[nodiscard]] http::Response refuse_access(const http::Request& request, AccessVerdict verdict);

}  // namespace hearth::gateway
