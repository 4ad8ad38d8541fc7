#pragma once
// /cast/media/…: URLs for a Chromecast or an AirPlay receiver, which fetches without the login's
// cookie. Each is signed for one item and one login, lasts 12 hours, and dies with the login.
// The app at the public address fetches media from the LAN address in the same way. Its key opens
// every item of the login, but only there.

#include "nodes/common/http/event_loop.hpp"
#include "nodes/home/api/api.hpp"
#include "nodes/home/api/item_json.hpp"

#include <string_view>

namespace hearth::gateway {

inline constexpr std::string_view receiver_path = "/cast/";

/// The origin at which a receiver in the home's network reaches the home. A Chromecast resolves no
/// local name, and is in no VPN.
[[nodiscard]] std::string origin_for_receiver(const ApiContext& context,
                                              const http::Request& request);

/// Turns the URLs that `login` gets for `item` into such URLs.
[[nodiscard]] MediaUrls for_receiver(MediaUrls urls, const home::GrantId& login,
                                     const ItemId& item);

/// Adds the routes below /api/v1/wifi. `context` is that of a login.
void add_wifi_routes(http::Router& router, const ApiContext& context, const NodeId& home);

/// Answers a request below `receiver_path`. `context` is that of the local API.
void serve_receiver(http::EventLoop& loop, const ApiContext& context,
                    const http::ExchangePtr& exchange);

}  // namespace hearth::gateway
