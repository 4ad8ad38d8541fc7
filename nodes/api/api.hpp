#pragma once
// The routes of /api/v1. What they say is in openapi.json; a test keeps the two alike.

#include "nodes/api/capability.hpp"
#include "nodes/http/router.hpp"
#include "nodes/media/media_source.hpp"

#include <functional>
#include <nlohmann/json_fwd.hpp>

namespace hearth::gateway {

/// What the routes need. All of it outlives the router.
struct ApiContext {
  media::MediaSource& library;
  const Capabilities& capabilities;
  std::function<WallTime()> now;
};

void add_api_routes(http::Router& router, const ApiContext& context);

/// A JSON answer.
[[nodiscard]] http::Response json_response(unsigned status, std::string body);
[[nodiscard]] http::Response ok(const nlohmann::ordered_json& json);

}  // namespace hearth::gateway
