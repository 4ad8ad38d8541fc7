#pragma once
// The routes of /api/v1. What they say is in openapi.json; a test keeps the two alike.

#include "nodes/common/http/router.hpp"
#include "nodes/home/auth/capability.hpp"
#include "nodes/home/media/media_source.hpp"

#include <functional>
#include <nlohmann/json_fwd.hpp>

namespace hearth::gateway {

/// RemotePlay is what a home adds so that its logins can play on screens and renderers.
struct RemotePlay {
  /// Answers a request of a screen, which has no login. Returns false for any other.
  std::function<bool(const http::ExchangePtr&)> handle_screen;
  std::function<void(http::Router&, const home::Grant& login)> add_login_routes;
  std::function<bool(const home::Grant& login)> may_use_lan;
};

/// Tells the absolute path of an item's file, or "" if it has none.
using FindPath = std::function<void(const ItemId&, std::function<void(const std::string&)>)>;

/// What the routes need. All of it outlives the router.
struct ApiContext {
  media::MediaSource& library;
  const Capabilities& capabilities;
  std::function<WallTime()> now;
  /// If not empty, `library` is bound to a login or a link that was verified for this request, and
  /// this text stands in every media URL instead of a capability.
  std::string capability = {};
  /// Returns the home's origin in its own network, or nothing. Empty at a gateway.
  std::function<std::string()> lan_url = {};
  const RemotePlay* remote_play = nullptr;  ///< Null at a gateway.
  home::GrantId login = {};                 ///< That `library` is bound to, if any.
  FindPath find_path = {};                  ///< Only for a home's own token.
};

struct MediaUrls;

void add_api_routes(http::Router& router, const ApiContext& context);

// The handlers of /homes/{home}/items and /homes/{home}/items/{item}.
[[nodiscard]] http::RouteHandler browse_route(const ApiContext& context);
[[nodiscard]] http::RouteHandler item_route(const ApiContext& context);

/// Returns the scheme, host and port that the client asked for.
[[nodiscard]] std::string origin_of(const http::Request& request);
[[nodiscard]] MediaUrls urls_for(const ApiContext& context, const http::Request& request,
                                 const NodeId& home);

/// A JSON answer.
[[nodiscard]] http::Response json_response(unsigned status, std::string body);
[[nodiscard]] http::Response ok(const nlohmann::ordered_json& json);

}  // namespace hearth::gateway
