#pragma once
// /media/… and /art/…: bytes for any player that holds the URL, without a token.

#include "nodes/common/http/event_loop.hpp"
#include "nodes/common/http/router.hpp"
#include "nodes/home/api/api.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace hearth::gateway {

/// `loop` must outlive the router.
void add_media_routes(http::Router& router, http::EventLoop& loop, const ApiContext& context);

/// What a path of the form …/media/CAPABILITY/HOME/ITEM[.EXTENSION][/RENDITION] asks for.
struct MediaRequest {
  std::string capability;
  MediaName name;
  std::optional<std::string> rendition = {};
};
/// Reads such a path below `prefix`, if the request is a GET or a HEAD.
[[nodiscard]] std::optional<MediaRequest> media_request(const http::Request& request,
                                                        std::string_view prefix);
/// Answers a request whose capability has been checked. `library` must outlive the exchange.
/// It takes over `Exchange::on_client_gone`, so a task calls it only after its last wait.
void serve_media_request(http::EventLoop& loop, media::MediaSource& library,
                         const MediaRequest& wanted, const http::ExchangePtr& exchange);

}  // namespace hearth::gateway
